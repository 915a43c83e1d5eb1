#include "core/report/sweep_file.h"

#include <algorithm>
#include <map>

#include "core/base/hash.h"
#include "core/scenario/json_reader.h"

namespace netsplit {
namespace {

constexpr std::size_t names_max = 1000;
constexpr std::uint32_t shards_max = 1'000'000;

std::uint64_t read_natural(const JsonCursor& root, const char* key) {
  const auto at = root.require(key);
  return at ? at->natural() : 0;
}

// The index of a property in the header's list.
std::size_t property_of(const JsonCursor& at, const std::string& name, const SweepHeader& header) {
  const auto found = std::find(header.properties.begin(), header.properties.end(), name);
  if (found == header.properties.end()) {
    at.fail(unknown_name(phrase("property"), name, header.properties));
    return 0;
  }
  return static_cast<std::size_t>(found - header.properties.begin());
}

std::uint64_t read_run_hash(const JsonCursor& at) {
  const std::string text = at.text(16);
  std::uint64_t hash = 0;
  for (const char c : text) {
    const std::size_t digit = std::string_view("0123456789abcdef").find(c);
    if (digit == std::string_view::npos) at.fail("expected 16 lower-case hexadecimal digits");
    hash = hash << 4 | (digit & 15);
  }
  if (text.size() != 16) at.fail("expected 16 lower-case hexadecimal digits");
  return hash;
}

void read_header(const JsonCursor& root, SweepHeader& header) {
  static const std::vector<std::string> keys = {
      "netsplit_sweep", "scenario", "run",         "behaviour",  "properties", "sometimes",
      "judged",         "faults",   "vary_script", "first_seed", "last_seed",  "seeds_per_block",
      "shard",          "shards",   "fault_model", "modelled",   "unclaimed"};
  if (!root.json().is_object() || !root.json().contains("netsplit_sweep"))
    return root.fail("this is not a sweep file: expected a header with \"netsplit_sweep\"");
  root.only_keys(keys);
  root.require("netsplit_sweep")->integer(1, 1);
  if (const auto at = root.require("scenario")) header.scenario = at->text(200);
  if (const auto at = root.require("run")) header.run_hash = read_run_hash(*at);
  if (const auto at = root.find("behaviour")) header.behaviour = read_run_hash(*at);
  if (const auto at = root.require("properties")) header.properties = at->texts(names_max, 200);
  const auto some_of_them = [&](const char* key) {
    std::vector<std::string> names;
    const auto at = root.require(key);
    if (at) names = at->texts(names_max, 200);
    for (const std::string& name : names) property_of(*at, name, header);
    return names;
  };
  header.sometimes = some_of_them("sometimes");
  header.judged = some_of_them("judged");
  if (root.find("modelled")) header.modelled = some_of_them("modelled");
  if (root.find("unclaimed")) header.unclaimed = some_of_them("unclaimed");
  if (const auto at = root.find("fault_model")) header.fault_model = at->text(json_bytes_max);
  if (const auto at = root.require("faults")) header.faults = at->texts(names_max, 200);
  if (const auto at = root.find("vary_script")) header.vary_script = at->flag();
  header.seeds.first = read_natural(root, "first_seed");
  header.seeds.last = read_natural(root, "last_seed");
  if (header.seeds.last < header.seeds.first) root.fail("last_seed: expected at least first_seed");
  if (const auto at = root.require("seeds_per_block")) {
    const auto own = static_cast<std::int64_t>(check::seeds_per_block);
    at->integer(own, own);
  }
  if (const auto at = root.require("shards"))
    header.shard.count = static_cast<std::uint32_t>(at->integer(1, shards_max));
  if (const auto at = root.require("shard"))
    header.shard.index = static_cast<std::uint32_t>(at->integer(1, header.shard.count));
}

check::FailingSeed read_failing(const JsonCursor& root, const SweepHeader& header) {
  static const std::vector<std::string> keys = {"seed", "violated"};
  static const std::vector<std::string> violation_keys = {"property", "step", "at_us"};
  root.only_keys(keys);
  check::FailingSeed failing;
  failing.seed = read_natural(root, "seed");
  const auto violated = root.require("violated");
  if (!violated) return failing;
  if (violated->json().empty()) violated->fail("expected at least one property");
  for (const JsonCursor& one : violated->items(names_max)) {
    one.only_keys(violation_keys);
    check::Violation violation;
    if (const auto at = one.require("property"))
      violation.property = static_cast<std::int32_t>(property_of(*at, at->text(200), header));
    violation.step = read_natural(one, "step");
    if (const auto at = one.require("at_us")) violation.at_us = at->integer(0, time_max_us);
    failing.violations.push_back(violation);
  }
  return failing;
}

// Requires: block.failing is what stood above it.
void read_block(const JsonCursor& root, const SweepHeader& header, check::SweptBlock& block) {
  static const std::vector<std::string> keys = {
      "block", "runs", "failing", "steps", "violated", "undecided", "outside", "violated_outside"};
  root.only_keys(keys);
  block.index = read_natural(root, "block");
  block.steps = read_natural(root, "steps");
  block.violated.assign(header.properties.size(), 0);
  block.violated_outside = block.violated;
  if (root.failed()) return;
  if (block.index >= header.seeds.blocks()) {
    return root.fail("block: " + std::to_string(block.index) + " is out of range; expected 0 to " +
                     std::to_string(header.seeds.blocks() - 1));
  }
  if (!header.shard.has(block.index))
    return root.fail("block: " + std::to_string(block.index) +
                     " does not belong to this file's shard");
  block.runs = header.seeds.runs_of(block.index);
  if (const auto at = root.require("runs")) {
    const auto runs = static_cast<std::int64_t>(block.runs);
    at->integer(runs, runs);
  }
  if (const auto at = root.require("failing")) {
    const auto count = static_cast<std::int64_t>(block.failing.size());
    at->integer(count, count);
  }
  const auto read_runs = [&](const JsonCursor& at, std::int64_t least) {
    return static_cast<std::uint64_t>(at.integer(least, static_cast<std::int64_t>(block.runs)));
  };
  const auto read_counts = [&](const JsonCursor& at, std::vector<std::uint64_t>& counts) {
    for (const auto& [name, value] : at.members()) {
      const std::size_t property = property_of(value, name, header);
      const std::uint64_t count = read_runs(value, 1);
      if (!root.failed()) counts[property] = count;
    }
  };
  if (const auto at = root.find("undecided")) block.undecided = read_runs(*at, 0);
  if (const auto at = root.find("outside")) block.outside = read_runs(*at, 0);
  if (const auto at = root.require("violated")) read_counts(*at, block.violated);
  if (const auto at = root.find("violated_outside")) read_counts(*at, block.violated_outside);
  if (root.failed()) return;
  const std::uint64_t first = header.seeds.first_of(block.index);
  for (std::size_t i = 0; i < block.failing.size(); ++i) {
    const std::uint64_t seed = block.failing[i].seed;
    const bool in_order = i == 0 || seed > block.failing[i - 1].seed;
    if (seed < first || seed - first >= block.runs || !in_order) {
      return root.fail("failing seed " + std::to_string(seed) +
                       ", listed above this block, is outside the block or out of order");
    }
  }
}

bool same_sweep(const SweepHeader& a, SweepHeader b) {
  b.shard = a.shard;
  b.behaviour = a.behaviour;
  return a == b;
}

// What two files of different sweeps differ in, for one sentence.
std::string difference(const SweepHeader& a, const SweepHeader& b) {
  if (a.scenario != b.scenario || a.run_hash != b.run_hash) return "the scenarios differ";
  if (a.faults != b.faults || a.vary_script != b.vary_script) return "the faults differ";
  if (a.fault_model != b.fault_model) return "the fault models differ";
  if (a.judged != b.judged || a.unclaimed != b.unclaimed || a.properties != b.properties ||
      a.sometimes != b.sometimes)
    return "the properties differ";
  return "seeds " + std::to_string(b.seeds.first) + ".." + std::to_string(b.seeds.last) +
         " instead of " + std::to_string(a.seeds.first) + ".." + std::to_string(a.seeds.last);
}

// Names the runs of missing blocks by their seeds, the first few.
std::string gaps(const SweepHeader& header, const std::map<std::uint64_t, std::size_t>& kept) {
  constexpr int named_max = 5;
  std::string text;
  int count = 0;
  std::uint64_t next = 0;
  const auto gap = [&](std::uint64_t from, std::uint64_t to) {
    if (from >= to || count++ >= named_max) return;
    const std::uint64_t last = header.seeds.first_of(to - 1) + header.seeds.runs_of(to - 1) - 1;
    text += (text.empty() ? "" : ", ") + std::to_string(header.seeds.first_of(from)) + ".." +
            std::to_string(last);
  };
  for (const auto& entry : kept) {
    gap(next, entry.first);
    next = entry.first + 1;
  }
  gap(next, header.seeds.blocks());
  if (count > named_max) text += " and " + std::to_string(count - named_max) + " more";
  return text;
}

}  // namespace

std::string header_text(const SweepHeader& header) {
  Json json = Json::object();
  json["netsplit_sweep"] = 1;
  json["scenario"] = header.scenario;
  json["run"] = format_hash(header.run_hash);
  if (header.behaviour) json["behaviour"] = format_hash(*header.behaviour);
  json["properties"] = header.properties;
  json["sometimes"] = header.sometimes;
  json["judged"] = header.judged;
  json["faults"] = header.faults;
  if (header.vary_script) json["vary_script"] = true;
  if (!header.fault_model.empty()) json["fault_model"] = header.fault_model;
  if (!header.modelled.empty()) json["modelled"] = header.modelled;
  if (!header.unclaimed.empty()) json["unclaimed"] = header.unclaimed;
  json["first_seed"] = header.seeds.first;
  json["last_seed"] = header.seeds.last;
  json["seeds_per_block"] = check::seeds_per_block;
  json["shard"] = header.shard.index;
  json["shards"] = header.shard.count;
  return compact_json(json) + "\n";
}

std::string block_text(const SweepHeader& header, const check::SweptBlock& block) {
  std::string text;
  for (const check::FailingSeed& failing : block.failing) {
    Json json = Json::object();
    json["seed"] = failing.seed;
    for (const check::Violation& violation : failing.violations) {
      Json one = Json::object();
      one["property"] = header.properties[static_cast<std::size_t>(violation.property)];
      one["step"] = violation.step;
      one["at_us"] = violation.at_us;
      json["violated"].push_back(std::move(one));
    }
    text += compact_json(json) + "\n";
  }
  Json json = Json::object();
  json["block"] = block.index;
  json["runs"] = block.runs;
  json["failing"] = block.failing.size();
  if (block.undecided > 0) json["undecided"] = block.undecided;
  json["steps"] = block.steps;
  json["violated"] = Json::object();
  for (std::size_t i = 0; i < block.violated.size(); ++i) {
    if (block.violated[i] != 0) json["violated"][header.properties[i]] = block.violated[i];
  }
  if (block.outside > 0) json["outside"] = block.outside;
  for (std::size_t i = 0; i < block.violated_outside.size(); ++i) {
    if (block.violated_outside[i] != 0)
      json["violated_outside"][header.properties[i]] = block.violated_outside[i];
  }
  return text + compact_json(json) + "\n";
}

Result<SweepFile> parse_sweep_file(std::string_view text, std::string_view where) {
  SweepFile file;
  file.where = std::string(where);
  check::SweptBlock block;
  std::size_t begin = 0;
  for (std::int64_t line = 1; begin < text.size(); ++line) {
    const bool has_end = text.find('\n', begin) != std::string_view::npos;
    const std::size_t end = has_end ? text.find('\n', begin) : text.size();
    const std::string place = file.where + ":" + std::to_string(line);
    const Result<Json> json = parse_json(text.substr(begin, end - begin), place);
    if (!json && !has_end) break;  // an object is whole at its last brace, and not before
    if (!json) return json.failure();
    Fault fault{place, {}};
    const JsonCursor root(json.value(), "", fault);
    begin = has_end ? end + 1 : end;
    if (line == 1) {
      read_header(root, file.header);
      file.sound_bytes = begin;
      file.ends_in_line = has_end;
    } else if (json.value().is_object() && json.value().contains("seed")) {
      block.failing.push_back(read_failing(root, file.header));
    } else {
      read_block(root, file.header, block);
      file.blocks.push_back(std::exchange(block, {}));
      file.sound_bytes = begin;
      file.ends_in_line = has_end;
    }
    if (root.failed()) return Error{fault.message};
  }
  if (file.sound_bytes == 0)
    return Error{file.where + ": this is not a sweep file: it has no header"};
  return file;
}

Result<SweepFile> merge_sweep_files(const std::vector<SweepFile>& files) {
  NETSPLIT_ASSERT(!files.empty());
  SweepFile merged;
  merged.header = files.front().header;
  merged.header.shard = Shard{};
  const SweepFile* telling = nullptr;  // the first that says how the protocol behaved
  // By block: which file has it, and where there.
  std::map<std::uint64_t, std::size_t> from;
  std::map<std::uint64_t, const check::SweptBlock*> blocks;
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (!same_sweep(files.front().header, files[i].header)) {
      return Error{
          files[i].where + " and " + files.front().where +
          " belong to different sweeps: " + difference(files.front().header, files[i].header)};
    }
    if (!files[i].header.behaviour) {
      merged.header.behaviour.reset();
    } else if (telling == nullptr) {
      telling = &files[i];
    } else if (telling->header.behaviour != files[i].header.behaviour) {
      return Error{files[i].where + " and " + telling->where +
                   " were written with different versions of the protocol; repeat the older sweep"};
    }
    for (const check::SweptBlock& block : files[i].blocks) {
      const auto known = blocks.try_emplace(block.index, &block);
      if (known.second) {
        from[block.index] = i;
      } else if (*known.first->second != block) {
        const check::SeedRange& seeds = merged.header.seeds;
        const std::uint64_t first = seeds.first_of(block.index);
        return Error{files[i].where + " and " + files[from[block.index]].where +
                     " have different results for seeds " + std::to_string(first) + ".." +
                     std::to_string(first + block.runs - 1) +
                     "; they may come from different versions of Netsplit"};
      }
    }
  }
  const std::string missing = gaps(merged.header, from);
  if (!missing.empty()) {
    return Error{"seeds " + missing + " are missing; the files together must cover " +
                 std::to_string(merged.header.seeds.first) + ".." +
                 std::to_string(merged.header.seeds.last)};
  }
  for (const auto& entry : blocks) merged.blocks.push_back(*entry.second);
  return merged;
}

}  // namespace netsplit
