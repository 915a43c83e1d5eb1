// The embedded scenarios, parsed when they are first needed.
#include <algorithm>
#include <tuple>

#include "core/base/names.h"
#include "core/library/embedded.h"
#include "core/library/library.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"
#include "core/search/threads/memo.h"

namespace netsplit {
namespace {

struct Library {
  std::vector<Scenario> scenarios;
  std::vector<std::string> errors;
  std::size_t compiled = 0;  // the first so many are whole, the others heads
};

// "10 Gossip" comes after "9 Clocks".
std::int64_t leading_number(std::string_view text) {
  std::int64_t number = 0;
  for (const char c : text) {
    if (c < '0' || c > '9' || number > 1'000'000) break;
    number = number * 10 + (c - '0');
  }
  return number;
}

bool is_head(const Scenario& scenario) { return scenario.setup.nodes.empty(); }

bool comes_before(const Scenario& a, const Scenario& b, Collection collection) {
  if (collection == Collection::challenges)
    return std::pair(is_fix_it(a.id), a.order) < std::pair(is_fix_it(b.id), b.order);
  const auto key = [](const Scenario& s) {
    return std::tuple(is_head(s), leading_number(s.chapter), std::string_view(s.chapter), s.order,
                      std::string_view(s.id));
  };
  return key(a) < key(b);
}

std::string_view stem_of(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  if (slash != std::string_view::npos) path.remove_prefix(slash + 1);
  return path.substr(0, path.rfind('.'));
}

Scenario head_of(const EmbeddedFile& file) {
  std::string_view rest = file.text;
  const auto line = [&] {
    const std::string_view first = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(first.size() + 1);
    return first;
  };
  Scenario head;
  head.id = stem_of(file.name);
  head.title = line();
  head.chapter = line();
  head.order = static_cast<std::int32_t>(leading_number(line()));
  head.summary = line();
  return head;
}

const Scenario* find_among(std::span<const Scenario> scenarios, std::string_view id) {
  for (const Scenario& scenario : scenarios) {
    if (scenario.id == id) return &scenario;
  }
  return nullptr;
}

Collection collection_of(const EmbeddedFile& file) {
  const auto folders = enumerator_names<Collection>();
  const auto found =
      std::find(folders.begin(), folders.end(), file.name.substr(0, file.name.find('/')));
  return found == folders.end() ? Collection::catalogue
                                : static_cast<Collection>(found - folders.begin());
}

Library read_library(Collection collection) {
  Library made;
  for (const EmbeddedFile& file : embedded_scenarios()) {
    if (collection_of(file) != collection) continue;
    Result<Scenario> scenario = file.name.ends_with(".head")
                                    ? head_of(file)
                                    : parse_scenario(file.text, file.name, format_version);
    const std::string prefix = std::string(file.name) + ": ";
    if (!scenario) {
      made.errors.push_back(scenario.error());
    } else if (scenario.value().id != stem_of(file.name)) {
      made.errors.push_back(prefix + "id: expected \"" + std::string(stem_of(file.name)) +
                            "\", to match the file name");
    } else if (scenario.value().title.empty() || scenario.value().chapter.empty()) {
      made.errors.push_back(prefix + "a built-in scenario needs a title and a chapter");
    } else if (find_among(made.scenarios, scenario.value().id) != nullptr) {
      made.errors.push_back(prefix + "another scenario has this id");
    } else {
      made.compiled += is_head(scenario.value()) ? 0 : 1;
      std::vector<Scenario>& all = made.scenarios;
      all.push_back(std::move(scenario).value());
      // Files come chapter by chapter, so none has far to go.
      for (std::size_t at = all.size() - 1;
           at > 0 && comes_before(all[at], all[at - 1], collection); --at)
        std::swap(all[at], all[at - 1]);
    }
  }
  return made;
}

const Library& library_of(Collection collection) {
  static Memo<Collection, Library> libraries;
  return libraries.get(collection, [&] { return read_library(collection); });
}

const EmbeddedFile* find_embedded(std::string_view id) {
  const std::span<const EmbeddedFile> files = embedded_scenarios();
  const auto file = std::find_if(files.begin(), files.end(),
                                 [&](const EmbeddedFile& one) { return stem_of(one.name) == id; });
  return file == files.end() ? nullptr : &*file;
}

// Empty when there is none.
std::string_view scripted_file(const std::string& name) {
  std::string_view all = embedded_scripted();
  const std::string mark = "\x1e" + name + "\n";
  const std::size_t at = all.find(mark);
  if (at == std::string_view::npos) return {};
  all.remove_prefix(at + mark.size());
  return all.substr(0, all.find('\x1e'));
}

// A head stands for a scenario and a script, which are embedded apart from the other files.
Result<Scenario> read_embedded(const EmbeddedFile& file) {
  if (!file.name.ends_with(".head")) return parse_scenario(file.text, file.name, format_version);
  const std::string id(stem_of(file.name));
  Result<Json> json = parse_json(scripted_file(id + ".json"), id);
  if (!json) return json.failure();
  Json& code = json.value()["code"];  // the build has seen that it names a file
  code = scripted_file(code["file"].get_ref<const std::string&>());
  return scenario_of_json(json.value(), id, format_version);
}

}  // namespace

std::span<const Scenario> library() {
  return catalogue().first(library_of(Collection::catalogue).compiled);
}

std::span<const Scenario> catalogue() { return library_of(Collection::catalogue).scenarios; }

std::span<const Scenario> challenges() { return library_of(Collection::challenges).scenarios; }

std::span<const Scenario> interview_problems() {
  return library_of(Collection::interview).scenarios;
}

std::span<const Scenario> playgrounds() { return library_of(Collection::playgrounds).scenarios; }

std::span<const Scenario> closing_stages() { return library_of(Collection::closing).scenarios; }

std::span<const Scenario> figure_scenarios() { return library_of(Collection::figures).scenarios; }

std::span<const std::string> library_errors(Collection collection) {
  return library_of(collection).errors;
}

const Scenario* find_listed(std::string_view id) {
  for (const auto list : {catalogue, challenges, interview_problems}) {
    if (const Scenario* listed = find_among(list(), id)) return listed;
  }
  return nullptr;
}

// Parses only the scenario that is asked for: the whole library takes longer than most runs.
const Scenario* find_scenario(std::string_view id) {
  const EmbeddedFile* file = find_embedded(id);
  if (file == nullptr || awaits_script(id)) return nullptr;
  static Memo<const EmbeddedFile*, Result<Scenario>> parsed;
  const Result<Scenario>& scenario = parsed.get(file, [&] { return read_embedded(*file); });
  return scenario ? &scenario.value() : nullptr;
}

bool awaits_script(std::string_view id) {
  const EmbeddedFile* file = find_embedded(id);
  return file != nullptr && file->name.ends_with(".head") && embedded_scripted().empty();
}

}  // namespace netsplit
