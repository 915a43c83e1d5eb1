// The commands. Each returns the program's exit status.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace netsplit::cli {

struct RunOptions {
  std::vector<std::string> what;  // scenarios and folders of them
  bool all = false;               // the whole library instead
  std::string seed;
  std::string until;
  std::string steps;
  std::vector<std::string> set;
  std::vector<std::string> scripts;
  std::string trace;
  std::string junit;
  bool json = false;
  bool quiet = false;
  bool strict = false;
};

// One scenario, told; several in one table, on all processors.
int run(const RunOptions& options);
int run_many(const RunOptions& options);

// As they were written; empty where an option was not given.
struct CheckWords {
  std::string what;
  std::vector<std::string> set;
  std::map<std::string, std::string> bounds;  // by the options of check_bounds()
  std::string memory;
  std::string time;
  std::string threads;
  std::string out;
  std::string save;
  std::string save_every;
  bool timed = false;
  bool small = false;
  bool resume = false;
  bool symmetry = false;
  bool ignore_model = false;
  bool strict = false;
  bool regression = false;
  bool allow_undecided = false;
  bool json = false;
};
int check(const CheckWords& words);

// As they were written; empty where an option was not given.
struct SweepWords {
  std::string what;
  std::string seeds;
  std::string count;
  std::vector<std::string> property;
  std::vector<std::string> set;
  std::string faults;
  bool vary_script = false;
  bool ignore_model = false;
  bool strict = false;
  std::string shard;
  std::string threads;
  std::string out;
  bool resume = false;
  bool allow_undecided = false;
  bool json = false;
};
int sweep(SweepWords words);

// The options' values as given; a string is empty if its option is absent.
struct FuzzWords {
  std::string what;
  std::string time;
  std::string runs;
  std::string seed;
  std::string shard;
  std::string threads;
  std::vector<std::string> property;
  std::vector<std::string> set;
  std::string out;
  bool ignore_model = false;
  bool json = false;
};
int fuzz(const FuzzWords& words);

// The options' values as given; a string is empty if its option is absent.
struct VerifyWords {
  std::string what;
  std::string time;
  std::string runs;
  std::string seed;
  std::string shard;
  std::string threads;
  std::vector<std::string> property;
  std::vector<std::string> set;
  std::string out;
  std::string junit;
  std::string markdown;
  bool regression = false;
  bool strict = false;
  bool json = false;
};
int verify(const VerifyWords& words);

struct MergeWords {
  std::vector<std::string> files;
  std::string out;
  bool allow_undecided = false;
};
int merge(const MergeWords& words);

struct ShrinkWords {
  std::string what;
  std::string property;
  std::vector<std::string> set;
  std::string out;
  bool regression = false;
  std::string code;  // the JavaScript file that a regression test of a link refers to
  bool json = false;
};
int shrink(const ShrinkWords& words);

struct JudgeWords {
  std::string what;
  std::string model;
  std::string initial;
  std::string consistency;
  bool trust_failed_cas = false;
  bool starts_empty = false;
  bool order = false;
  std::string states;
  std::string memory;
  std::string picture;
  bool json = false;
};
int judge(const JudgeWords& words);

struct DrawWords {
  std::string scenario;
  std::string at;
  std::string what = "both";
  std::string theme = "light";
  std::string size;
  std::string out;
  std::string steps;
  std::string frames;
  std::string property;
  std::string page;
  std::vector<std::string> set;
};
int draw(const DrawWords& words);

struct CompareWords {
  std::vector<std::string> what;
  std::vector<std::string> set;
  std::string seed;
  bool json = false;
};
int compare(const CompareWords& words);

// Those that `words` find, or all.
int list(const std::vector<std::string>& words, bool ids_only);
int list_playgrounds(bool ids_only);
int list_coverage();
int show(const std::string& what, bool as_json);

struct LinkOptions {
  std::string what;
  std::string page;     // what to put before the link
  bool no_run = false;  // leave out the hash, and the run that yields it
};
int link(const LinkOptions& options);
int unlink(const std::string& text);

// Writes a protocol in JavaScript to begin with, and netsplit.d.ts beside it. A file that is there
// stays as it is.
int new_protocol(const std::string& path, const std::string& from);

// A completion script for the shell, made from the program's own commands and options.
int completion(const CLI::App& app, const std::string& shell);

}  // namespace netsplit::cli
