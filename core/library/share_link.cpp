// Links, outermost first: base64url, a checksum of four bytes over the rest, raw deflate with the
// version's dictionary, compact JSON. The checksum stands outside so that a link that was mangled
// on its way is told apart from one whose contents are wrong, before anything is unpacked.
#include "core/library/share_link.h"

#include <zlib.h>
#include <algorithm>

#include <array>

#include "core/base/error_text.h"
#include "core/base/hash.h"
#include "core/library/library.h"
#include "core/library/mangled_link.h"
#include "core/library/share_link_dictionary_v1.h"
#include "core/run/script_bundle.h"
#include "core/run/trace/prefix_hashes.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"

namespace netsplit {
namespace {

constexpr std::string_view alphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
constexpr std::size_t checksum_bytes = 4;

Error damaged(const Phrase& how) {
  return Error{phrase("the link is damaged: {}; ask for it again", {how})};
}
Error cut_off() { return Error{phrase("the link is truncated; copy the whole link")}; }

std::string to_base64url(std::string_view bytes) {
  std::string text;
  std::uint32_t bits = 0;
  int count = 0;
  for (const char c : bytes) {
    bits = bits << 8 | static_cast<unsigned char>(c);
    for (count += 8; count >= 6; count -= 6) text += alphabet[bits >> (count - 6) & 63];
  }
  if (count > 0) text += alphabet[bits << (6 - count) & 63];
  return text;
}

Result<std::string> from_base64url(std::string_view text) {
  std::string bytes;
  std::uint32_t bits = 0;
  int count = 0;
  for (const char c : text) {
    const std::size_t value = alphabet.find(c);
    if (value == std::string_view::npos) return damaged(phrase("it contains an invalid character"));
    bits = bits << 6 | static_cast<std::uint32_t>(value);
    count += 6;
    if (count >= 8) {
      count -= 8;
      bytes += static_cast<char>(bits >> count & 255);
    }
  }
  // One character left over is no byte; bits left over would be a second spelling of the same.
  if (count == 6) return cut_off();
  if ((bits & ((1u << count) - 1)) != 0) return damaged(phrase("its last character is invalid"));
  return bytes;
}

// zlib wants pointers to unsigned char that are not const.
Bytef* zlib_bytes(std::string_view bytes) {
  return reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
}

std::string checksum_of(std::string_view bytes) {
  const auto sum = crc32(0, zlib_bytes(bytes), static_cast<uInt>(bytes.size()));
  std::string text;
  for (int shift = 0; shift < 32; shift += 8) text += static_cast<char>(sum >> shift & 255);
  return text;
}

std::string deflate_raw(std::string_view bytes) {
  z_stream stream{};
  NETSPLIT_ASSERT(
      deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, -15, 9, Z_DEFAULT_STRATEGY) == Z_OK);
  NETSPLIT_ASSERT(deflateSetDictionary(&stream, zlib_bytes(link_dictionary_v1),
                                       static_cast<uInt>(link_dictionary_v1.size())) == Z_OK);
  std::string packed(deflateBound(&stream, static_cast<uLong>(bytes.size())), '\0');
  stream.next_in = zlib_bytes(bytes);
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = zlib_bytes(packed);
  stream.avail_out = static_cast<uInt>(packed.size());
  NETSPLIT_ASSERT(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  packed.resize(packed.size() - stream.avail_out);
  deflateEnd(&stream);
  return packed;
}

enum class Unpacked { whole, cut_off, too_long, damaged, more_after };

// Stops at share_link_decoded_max, however much would follow.
Unpacked inflate_raw(std::string_view packed, std::string& bytes) {
  z_stream stream{};
  NETSPLIT_ASSERT(inflateInit2(&stream, -15) == Z_OK);
  NETSPLIT_ASSERT(inflateSetDictionary(&stream, zlib_bytes(link_dictionary_v1),
                                       static_cast<uInt>(link_dictionary_v1.size())) == Z_OK);
  stream.next_in = zlib_bytes(packed);
  stream.avail_in = static_cast<uInt>(packed.size());
  std::array<char, 4096> part;
  int status = Z_OK;
  while (status == Z_OK && bytes.size() <= static_cast<std::size_t>(share_link_decoded_max)) {
    stream.next_out = reinterpret_cast<Bytef*>(part.data());
    stream.avail_out = static_cast<uInt>(part.size());
    status = inflate(&stream, Z_NO_FLUSH);
    bytes.append(part.data(), part.size() - stream.avail_out);
  }
  const bool more_after = stream.avail_in != 0;
  inflateEnd(&stream);
  if (bytes.size() > static_cast<std::size_t>(share_link_decoded_max)) return Unpacked::too_long;
  if (status == Z_BUF_ERROR) return Unpacked::cut_off;
  if (status != Z_STREAM_END) return Unpacked::damaged;
  return more_after ? Unpacked::more_after : Unpacked::whole;
}

Result<std::string> unpack(std::string_view text) {
  const Result<std::string> bytes = from_base64url(text);
  if (!bytes) return bytes;
  if (bytes.value().size() <= checksum_bytes) return cut_off();
  const std::string_view packed = std::string_view(bytes.value()).substr(checksum_bytes);
  const bool as_made =
      checksum_of(packed) == std::string_view(bytes.value()).substr(0, checksum_bytes);
  std::string json;
  const Unpacked outcome = inflate_raw(packed, json);
  if (!as_made) {
    return outcome == Unpacked::cut_off ? cut_off()
                                        : damaged(phrase("its checksum does not match"));
  }
  switch (outcome) {
    case Unpacked::whole:
      return json;
    case Unpacked::too_long:
      return Error{phrase("the link is too long: unpacked it is more than {} KiB",
                          {share_link_decoded_max >> 10})};
    case Unpacked::more_after:
      return damaged(phrase("it has extra data at the end"));
    case Unpacked::cut_off:
    case Unpacked::damaged:
      break;
  }
  return damaged(phrase("it cannot be decompressed"));
}

// A link's changes refer to the scenario as it was first released. These merge patches undo what
// has been retuned since, so that the links of every release keep their meaning.
constexpr std::array<std::pair<std::string_view, std::string_view>, 5> retuned_scenarios{{
    {"play-quorums", R"({"parameters": {"read_quorum": null, "write_quorum": null}})"},
    {"play-saga", R"({"parameters": {"idempotent": null}})"},
    {"play-logical-clocks", R"({"parameters": {"durable": null}})"},
    {"try-lock-fenced",
     R"({"parameters": {"read_first": true}, "claims": ["no_lost_update", "no_stale_write"]})"},
    {"try-saga-compensate", R"({
      "parameters": {"idempotent": null}, "claims": ["no_dirty_read", "undone_once"],
      "nodes": [{"name": "shop", "role": "client"}, {"name": "coordinator", "role": "orchestrator"},
                {"name": "orders", "role": "service"}, {"name": "payments", "role": "service"},
                {"name": "shipping", "role": "service"}, {"name": "auditor", "role": "client"}],
      "script": [{"at": "0", "traffic": "45/min",
                  "requests": [{"request": "transact", "node": "shop", "weight": 2},
                               {"request": "look", "node": "auditor", "weight": 3}]}],
      "positions": {"auditor": [890, 110]}})"},
}};

constexpr std::pair<std::string_view, std::string_view> released_figures[] = {
#include "core/library/released_figures.inc"
};

Json link_base_json(const Scenario& listed) {
  for (const auto& [id, text] : released_figures) {
    if (id == listed.id) return scenario_json(parse_scenario(text, id).value());
  }
  Json json = scenario_json(listed);
  for (const auto& [id, patch] : retuned_scenarios) {
    if (id == listed.id) json.merge_patch(parse_json(patch, id).value());
  }
  return json;
}

// A patch that replaces the lesson does not inherit the keys that belong to that lesson, and one
// that replaces the protocol does not inherit its claims and views.
Json patched(Json json, const Json& patch) {
  const auto drop_unless_patched = [&](std::initializer_list<const char*> keys) {
    for (const char* key : keys) {
      if (!patch.contains(key)) json.erase(key);
    }
  };
  if (patch.contains("lesson")) drop_unless_patched({"takeaway", "lesson_view"});
  if (patch.contains("protocol") || patch.contains("code") || patch.contains("recording")) {
    drop_unless_patched({"claims", "fault_model"});
    if (json.contains("playground")) {
      for (const char* key : {"goals", "remedy"}) json["playground"].erase(key);
    }
  }
  if (patch.contains("protocol")) drop_unless_patched({"views"});
  json.merge_patch(patch);
  return json;
}

// The library's lessons change between releases, and may come to name a node that an older link
// removed. Leaves out the inherited parts that do not fit, and lists them in `dropped`.
Result<Scenario> read_fitting_parts(const Json& json, const Json& patch, std::string& dropped) {
  Result<Scenario> whole = scenario_of_json(json, "link");
  if (whole) return whole;
  std::vector<std::string> inherited;
  Json fitting = json;
  for (const char* key : {"lesson", "stagings", "positions", "zones", "fault_model"}) {
    if (!patch.contains(key) && fitting.erase(key) != 0) inherited.emplace_back(key);
  }
  if (fitting.contains("playground") && fitting["playground"].is_object()) {
    for (const char* key : {"goals", "suggestions"}) {
      const bool is_own = patch.contains("playground") && patch["playground"].contains(key);
      if (!is_own && !scenario_of_json(fitting, "link") && fitting["playground"].erase(key) != 0)
        dropped += (dropped.empty() ? "" : ", ") + std::string(key);
    }
  }
  if (Result<Scenario> bare = scenario_of_json(fitting, "link"); !bare) return bare;
  for (const std::string& key : inherited) {
    fitting[key] = json[key];
    if (scenario_of_json(fitting, "link")) continue;
    fitting.erase(key);
    if (key == "lesson") fitting.erase("takeaway");
    dropped += (dropped.empty() ? "" : ", ") + key;
  }
  return scenario_of_json(fitting, "link");
}

Json link_json(const ShareLink& link) {
  Json json = Json::object();
  const Json whole = scenario_json(link.scenario);
  const Scenario* original = find_scenario(link.scenario.id);
  if (original != nullptr) {
    const Json before = link_base_json(*original);
    Json patch = merge_patch_between(before, whole);
    // A patch cannot say that keys changed places; then the scenario travels whole.
    const Result<Scenario> read = scenario_of_json(patched(before, patch), "");
    if (read && scenario_json(read.value()) == whole) {
      json["id"] = link.scenario.id;
      if (!patch.empty()) json["changes"] = std::move(patch);
    }
  }
  if (json.empty()) json["scenario"] = whole;
  if (link.cursor_us != 0) json["cursor"] = format_duration(link.cursor_us);
  if (link.cursor_step >= 0) json["step"] = link.cursor_step;
  if (link.hash) json["hash"] = format_hash(*link.hash);
  if (link.hash_steps != 0) json["steps"] = link.hash_steps;
  if (link.hash_events != 0) json["events"] = link.hash_events;
  if (!link.marks.empty()) json["marks"] = to_base64url(link.marks);
  if (link.unfinished) json["unfinished"] = true;
  if (!link.compared.empty()) json["compared"] = link.compared;
  for (const auto& [key, value] : link.view) json["view"][key] = value;
  return json;
}

std::optional<std::uint64_t> read_hash(const JsonCursor& at) {
  const std::string text = at.text(16);
  std::uint64_t hash = 0;
  bool right = text.size() == 16;
  for (const char c : text) {
    const std::size_t digit = std::string_view("0123456789abcdef").find(c);
    right = right && digit != std::string_view::npos;
    hash = hash << 4 | (digit & 15);
  }
  if (!right) at.fail("expected 16 hexadecimal digits");
  return hash;
}

// How many marks there are follows from the number of events: there is one spelling of a run.
void read_marks(const JsonCursor& root, ShareLink& link) {
  const auto events = root.find("events");
  const auto marks = root.find("marks");
  if (!events && !marks) return;
  if (!events || !marks || !link.hash) {
    return root.fail("hash, events and marks: expected all three, or the hash alone, or none");
  }
  link.hash_events = events->integer(1, INT64_MAX);
  const Result<std::string> bytes = from_base64url(marks->text(128));
  const std::int64_t count = PrefixHashes::count_of(link.hash_events);
  if (!bytes || static_cast<std::int64_t>(bytes.value().size()) != count) {
    return marks->fail("expected " + std::to_string(count) + " bytes as base64url, as " +
                       std::to_string(link.hash_events) + " events have");
  }
  link.marks = bytes.value();
}

Result<Scenario> read_link_scenario(const JsonCursor& root, std::string& dropped) {
  const auto whole = root.find("scenario");
  const auto id = root.find("id");
  if (whole.has_value() == id.has_value()) {
    return Error{"link: expected either a scenario or the id of one"};
  }
  if (whole) {
    if (root.find("changes"))
      return Error{"link: \"changes\" requires the id of the scenario to change"};
    return scenario_of_json(whole->json(), "link");
  }
  const std::string name = id->text(64);
  const Scenario* original = find_scenario(name);
  if (original == nullptr) {
    return Error{"link: " +
                 phrase("this build of Netsplit has no scenario {}", {quoted_phrase(name)})};
  }
  const auto changes = root.find("changes");
  const Json patch = changes ? changes->json() : Json::object();
  if (!patch.is_object()) return Error{"link: changes: expected an object"};
  return read_fitting_parts(patched(link_base_json(*original), patch), patch, dropped);
}

Result<ShareLink> read_link(const Json& json) {
  static const std::vector<std::string> keys = {"id",    "changes",    "scenario", "cursor",
                                                "step",  "hash",       "steps",    "events",
                                                "marks", "unfinished", "compared", "view"};
  Fault fault{"link", {}};
  const JsonCursor root(json, "", fault);
  root.only_keys(keys);
  if (root.failed()) return Error{fault.message};
  ShareLink link;
  Result<Scenario> scenario = read_link_scenario(root, link.dropped);
  if (!scenario) return scenario.failure();
  link.scenario = std::move(scenario).value();
  if (const auto at = root.find("cursor")) link.cursor_us = at->duration(0, time_max_us);
  if (const auto at = root.find("step")) link.cursor_step = at->integer(0, INT64_MAX);
  if (const auto at = root.find("hash")) link.hash = read_hash(*at);
  if (const auto at = root.find("steps")) link.hash_steps = at->integer(0, INT64_MAX);
  read_marks(root, link);
  if (const auto at = root.find("unfinished")) link.unfinished = at->flag();
  if (const auto at = root.find("compared")) link.compared = at->texts(compared_runs_max, 200);
  if (const auto at = root.find("view")) {
    for (const auto& [key, value] : at->members())
      link.view[key] = value.text(share_link_encoded_max);
  }
  if (root.failed()) return Error{fault.message};
  return link;
}

// The text after the version's dot. Errors: no link at all, or one of another version.
Result<std::string_view> payload_of(std::string_view text) {
  const Error no_link{"this is not a Netsplit share link; a share link begins with \"#v1.\""};
  while (!text.empty() && (text.back() == ' ' || text.back() == '\n' || text.back() == '\r')) {
    text.remove_suffix(1);
  }
  while (!text.empty() && (text.front() == ' ' || text.front() == '\n')) text.remove_prefix(1);
  const std::size_t fragment = text.rfind('#');
  if (fragment != std::string_view::npos) text.remove_prefix(fragment + 1);
  const std::size_t dot = text.find('.');
  if (dot == std::string_view::npos || dot < 2 || dot > 6 || text[0] != 'v') return no_link;
  int version = 0;
  for (const char c : text.substr(1, dot - 1)) {
    if (c < '0' || c > '9') return no_link;
    version = version * 10 + (c - '0');
  }
  if (version == 0 || text[1] == '0') return no_link;
  if (version > 1) {
    return Error{
        phrase("the link was made by a later version of Netsplit: it is version {}, and this "
               "program reads up to 1",
               {version})};
  }
  return text.substr(dot + 1);
}

// Also looks inside "changes" and "original", which are patches.
bool holds_code(const Json& json) {
  return json.is_object() &&
         (json.contains("code") || std::any_of(json.begin(), json.end(), holds_code));
}

Result<std::string> unpack_link(std::string_view text) {
  const Result<std::string_view> payload = payload_of(text);
  if (!payload) return payload.failure();
  if (payload.value().empty()) return cut_off();
  if (payload.value().size() > static_cast<std::size_t>(share_link_encoded_max)) {
    return Error{phrase("the link is too long: {} characters, at most {}",
                        {payload.value().size(), share_link_encoded_max})};
  }
  return unpack(payload.value());
}

}  // namespace

Result<std::string> encode_share_link(const ShareLink& link) {
  if (has_project(link.scenario.setup.code))
    return Error{phrase("a share link never contains a project's source; use --open or --out")};
  std::string json = compact_json(link_json(link));
  std::string text;
  // Markdown takes a last "_" for no part of an address; with a space more the link ends otherwise.
  for (; json.size() <= static_cast<std::size_t>(share_link_decoded_max); json += ' ') {
    const std::string packed = deflate_raw(json);
    text = to_base64url(checksum_of(packed) + packed);
    if (text.back() != '_') break;
  }
  if (json.size() > static_cast<std::size_t>(share_link_decoded_max)) {
    return Error{
        phrase("the scenario is too long for a link: {} bytes, at most {}; save it as a file",
               {json.size(), share_link_decoded_max})};
  }
  if (text.size() > static_cast<std::size_t>(share_link_encoded_max)) {
    return Error{
        phrase("the scenario is too long for a link: {} characters, at most {}; save it as a file",
               {text.size(), share_link_encoded_max})};
  }
  return "#v1." + text;
}

Result<ShareLink> decode_share_link(std::string_view text) {
  Result<std::string> bytes = unpack_link(text);
  if (!bytes) {
    for (const std::string& candidate : link_candidates(text)) {
      Result<std::string> repaired = unpack_link(candidate);
      if (!repaired) continue;
      bytes = std::move(repaired);
      break;
    }
  }
  if (!bytes) return bytes.failure();
  const Result<Json> json = parse_json(bytes.value(), "link");
  if (!json) return json.failure();
  if (holds_code(json.value())) announce_code_from_link();
  return read_link(json.value());
}

}  // namespace netsplit
