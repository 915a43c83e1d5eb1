#include "core/history/history_phrases.h"

#include <cstdlib>
#include <utility>
#include <vector>

namespace netsplit::check {

Phrase client_phrase(std::string_view name) {
  constexpr std::string_view prefix = "process ";
  if (!name.starts_with(prefix)) return name;
  return phrase("process {}", {name.substr(prefix.size())});
}

Phrase operation_on_line(std::int64_t line, std::string_view client, std::string_view operation) {
  return phrase("line {}, {}: {}", {line, client_phrase(client), supplied(operation)});
}

Phrase with_names(const Phrase& whole, const NameOfNumber& operation_on_line,
                  const NameOfNumber& client_of_process) {
  std::vector<Phrase> arguments = whole.arguments();
  if (whole.kind() == Phrase::Kind::formatted && !arguments.empty()) {
    const std::int64_t number = std::strtoll(arguments[0].text().c_str(), nullptr, 10);
    if (whole.text() == "line {}, {}: {}") return operation_on_line(number) + ": " + arguments[2];
    if (whole.text() == "line {}") return operation_on_line(number);
    if (whole.text() == "process {}") return client_of_process(number);
  }
  for (Phrase& argument : arguments)
    argument = with_names(argument, operation_on_line, client_of_process);
  return {whole.kind(), whole.text(), std::move(arguments)};
}

Phrase with_filtered_texts(const Phrase& whole, std::string (*filter)(std::string_view)) {
  std::vector<Phrase> arguments;
  arguments.reserve(whole.arguments().size());
  for (const Phrase& argument : whole.arguments())
    arguments.push_back(with_filtered_texts(argument, filter));
  const bool is_format = whole.kind() == Phrase::Kind::formatted;
  return {whole.kind(), is_format ? whole.text() : filter(whole.text()), std::move(arguments)};
}

}  // namespace netsplit::check
