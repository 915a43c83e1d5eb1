// The options of each search's request. The command line declares its options from these tables,
// and every command that Netsplit prints or copies is written from them.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace netsplit {

struct CheckRequest;
struct FuzzRequest;
struct SweepRequest;
struct VerifyRequest;

struct SearchOption {
  enum class Kind : std::uint8_t { flag, value, list };
  Kind kind{};
  std::string name;              // with the dashes
  const char* placeholder = "";  // names the type of the value in the help
  std::string help;
  std::function<Status(const std::string&)> parse;  // stores one value in the request
  std::vector<std::string> values;  // that the request had; empty if a command can omit the option
};

// The request must outlive its table.
std::vector<SearchOption> search_options(CheckRequest& request);
std::vector<SearchOption> search_options(FuzzRequest& request);
std::vector<SearchOption> search_options(SweepRequest& request);
std::vector<SearchOption> search_options(VerifyRequest& request);

// " --seed 7 --runs 100", quoted for a shell.
std::string command_arguments(const std::vector<SearchOption>& options);

// The number that an option gives. Errors: names the option and the range.
Result<std::uint64_t> number_in_range(const std::string& option, const std::string& text,
                                      std::uint64_t low, std::uint64_t high);

}  // namespace netsplit
