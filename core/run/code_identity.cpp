#include "core/run/code_identity.h"

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/run/views_range.h"

namespace netsplit {
namespace {

struct Rewording {
  std::string_view current, released;
};

// tests/script/released_code_test.cpp checks that these lead back to the released scripts.
constexpr Rewording rewordings[] = {
    {"Mutual exclusion: at most one client believes that it holds the lock.",
     "At most one client believes that it holds the lock."},
    {"Causal consistency: no site shows an answer without its question.",
     "No site shows an answer without its question."},
    {"Convergence: every site eventually shows every post.",
     "In the end every site shows every post."},
    {"No overdraft: the branches never pay out more in total than the account held.",
     "All branches together never pay out more than the account held."},
    {"Retry budget: after the first retry, at most one more is sent per ten responses.",
     "Beyond the first, there is at most one retry for ten answers."},
    {"Recovery: the service eventually answers its users again.",
     "In the end users are served again."},
    {"A deleted photo never reappears on a replica.",
     "What a replica has deleted does not come back to it."},
    {"A deleted photo eventually disappears from every replica.",
     "In the end no replica holds what was deleted."},
    {"No duplicates: each record's result appears in the output at most once.",
     "No record's result is in the output twice."},
    {"External consistency: a transaction that begins after another has committed gets a higher "
     "timestamp.",
     "A transaction that begins after another has committed gets a higher stamp."},
    {"`buffered posts: ${this.disk.heldBack.length}`", "`keeps ${this.disk.heldBack.length} back`"},
    {"\"commit wait until\" : \"timestamp\"", "\"waits out\" : \"stamped\""},
};

}  // namespace

bool was_corrected(const Code& code) {
  constexpr std::string_view titles[] = {"title = \"Byzantine generals\"",
                                         "title = \"Global snapshot\"",
                                         "title = \"Session guarantees\"", "title = \"SWIM\""};
  return code.text != nullptr &&
         std::any_of(std::begin(titles), std::end(titles), [&](std::string_view title) {
           return code.text->find(title) != std::string::npos;
         });
}

Code identifying_code(const Code& code) {
  if (code.text == nullptr) return code;
  const auto [begin, end] = views_range(*code.text);
  if (begin == end) return code;  // every reworded script has views
  std::string text = *code.text;
  text.erase(begin, end - begin);
  for (const Rewording& one : rewordings) {
    if (const std::size_t at = text.find(one.current); at != std::string::npos)
      text.replace(at, one.current.size(), one.released);
  }
  return {std::make_shared<const std::string>(std::move(text))};
}

}  // namespace netsplit
