// Isolation levels, and which anomalies exclude which of them (Adya, "Weak Consistency", 1999;
// Adya, Liskov and O'Neil 2000; Bailis and others 2013; Cerone, Bernardi and Gotsman 2015), as Elle
// relates them (Kingsbury and Alvaro, VLDB 2020).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::check {

// Their names, the weakest first: "read-uncommitted", …, "strict-serializable".
const std::vector<std::string>& isolation_levels();

// The level that is checked for a consistency model, which may have Elle's names:
// "PL-2" is "read-committed". Nothing for an unknown name.
std::optional<std::string> isolation_level_named(std::string_view name);

// For a model that cannot be checked exactly, the level whose anomalies are checked in its place.
// Empty for any other name.
std::string substitute_level(std::string_view name);

// What cannot hold when these anomalies were found, by name ("G1a", "G-single-realtime"), the
// weakest first.
std::vector<std::string> excluded_levels(const std::vector<std::string>& anomalies);

// Of these levels, those that stand above none of the others: what is new in saying them.
std::vector<std::string> weakest_levels(const std::vector<std::string>& some);

}  // namespace netsplit::check
