// Parts that several JSON reports share. docs/output-formats.md describes the keys.
#pragma once

#include <vector>

#include "core/scenario/json_reader.h"
#include "core/scenario/scenario.h"
#include "core/search/fuzz/fuzzer.h"

namespace netsplit {

// An object with the keys "id", "title" and "protocol", with which a report starts.
inline Json report_start_json(const Scenario& scenario) {
  Json json = Json::object();
  if (!scenario.id.empty()) json["id"] = scenario.id;
  if (!scenario.title.empty()) json["title"] = scenario.title;
  json["protocol"] = scenario.setup.protocol;
  return json;
}

inline Json english_list(const std::vector<Phrase>& phrases) {
  Json list = Json::array();
  for (const Phrase& one : phrases) list.push_back(one.english());
  return list;
}

inline Json handlers_json(const std::vector<fuzz::Handler>& handlers) {
  Json list = Json::array();
  for (const fuzz::Handler& handler : handlers)
    list.push_back({{"kind", enumerator_name_of(handler.kind)}, {"name", handler.name}});
  return list;
}

}  // namespace netsplit
