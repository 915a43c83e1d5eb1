#include "core/history/transactions/dependencies.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace netsplit::check {
namespace {

class DependencyFinder {
 public:
  DependencyFinder(const TransactionHistory& history, const WriteTable& writes)
      : history_(history),
        writes_(writes),
        graph_(static_cast<std::int32_t>(history.transactions.size())) {}

  DependencyGraph run();

 private:
  void add_list_edges();
  void add_register_edges();
  void add_session_versions();
  void add_process_edges();
  const TransactionPart* last_write(const Transaction& transaction, std::int32_t key) const;
  void add_time_edges();

  const TransactionHistory& history_;
  const WriteTable& writes_;
  DependencyGraph graph_;
};

void DependencyFinder::add_list_edges() {
  const std::vector<std::int32_t> longest_of_keys = longest_reads(history_);
  // For each version that someone replaced, a node between its readers and who did.
  std::vector<std::vector<std::int32_t>> nodes(history_.keys.size());
  const auto node_after = [&](std::int32_t key, std::uint32_t length) -> std::int32_t& {
    std::vector<std::int32_t>& of_key = nodes[static_cast<std::size_t>(key)];
    if (of_key.size() <= length) of_key.resize(length + 1, -1);
    return of_key[length];
  };
  // The places of appended elements in their lists.
  std::vector<std::uint32_t> places(history_.parts.size(), UINT32_MAX);
  for (const std::int32_t longest : longest_of_keys) {
    if (longest < 0) continue;
    const TransactionPart& read = history_.part(longest);
    for (std::uint32_t i = read.count; i-- > 0;) {
      const std::int32_t writer = writes_.find(read.key, history_.list(read)[i]);
      if (writer >= 0) places[static_cast<std::size_t>(writer)] = i;
    }
  }
  std::vector<std::int32_t> appends(history_.keys.size(), 0);
  for (const TransactionPart& one : history_.parts)
    appends[static_cast<std::size_t>(one.key)] += one.writes ? 1 : 0;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& one = history_.part(i);
    const std::int32_t by = writes_.transaction_of(i);
    if (!one.writes || history_.failed(by)) continue;
    const std::int32_t longest = longest_of_keys[static_cast<std::size_t>(one.key)];
    const std::uint32_t length = longest < 0 ? 0 : history_.part(longest).count;
    // What nobody read came after all that was read.
    const std::uint32_t place = std::min(places[static_cast<std::size_t>(i)], length);
    if (place > 0) {
      const std::int32_t before =
          writes_.find(one.key, history_.list(history_.part(longest))[place - 1]);
      if (before >= 0 && !history_.failed(writes_.transaction_of(before)))
        graph_.add({writes_.transaction_of(before), by, write_write, i});
    }
    std::int32_t& node = node_after(one.key, place);
    if (node < 0) node = graph_.add_node();
    graph_.add({node, by, on, i});
  }
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& one = history_.part(i);
    if (one.writes) continue;
    const std::int32_t by = writes_.transaction_of(i);
    if (one.count > 0) {
      const ValueCode last = history_.list(one)[one.count - 1];
      const std::int32_t writer = writes_.find(one.key, last);
      if (writer >= 0 && !history_.failed(writes_.transaction_of(writer)))
        graph_.add({writes_.transaction_of(writer), by, write_read, i});
      // A list of another order has no place among the versions.
      const TransactionPart& longest =
          history_.part(longest_of_keys[static_cast<std::size_t>(one.key)]);
      if (history_.list(longest)[one.count - 1] != last) continue;
    }
    const std::int32_t node = node_after(one.key, one.count);
    if (node >= 0) graph_.add({by, node, read_write, i});
  }
}

// Null if the transaction does not write the key.
const TransactionPart* DependencyFinder::last_write(const Transaction& transaction,
                                                    std::int32_t key) const {
  for (const TransactionPart* at = history_.end_of(transaction);
       at != history_.begin_of(transaction);) {
    --at;
    if (at->writes && at->key == key) return at;
  }
  return nullptr;
}

void DependencyFinder::add_register_edges() {
  const std::size_t keys = history_.keys.size();
  std::vector<std::vector<std::int32_t>> writers(keys);  // parts
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    if (history_.part(i).writes && !history_.failed(writes_.transaction_of(i)))
      writers[static_cast<std::size_t>(history_.part(i).key)].push_back(i);
  }
  const auto invoked = [&](std::int32_t i) {
    return history_.transaction(writes_.transaction_of(i)).invoked;
  };
  // Behind each node of a key stand the writers that began from some moment on.
  std::vector<std::int32_t> nodes(keys, -1);
  for (std::size_t key = 0; key < keys; ++key) {
    std::vector<std::int32_t>& all = writers[key];
    std::stable_sort(all.begin(), all.end(),
                     [&](std::int32_t a, std::int32_t b) { return invoked(a) < invoked(b); });
    for (std::size_t i = 0; i < all.size(); ++i) {
      const std::int32_t node = graph_.add_node();
      if (i == 0) nodes[key] = node;
      if (i > 0) graph_.add({node - 1, node, on, -1});
      graph_.add({node, writes_.transaction_of(all[i]), on, all[i]});
    }
  }
  // Of each key the value that was read and that nobody wrote: it was there at first. Where there
  // are several, much of the history is missing, and nothing is known.
  std::map<std::int32_t, ValueCode> first_values;
  // By the part that wrote a version: when the first transaction that wrote or read it completed.
  std::vector<std::int64_t> known_at(history_.parts.size(), INT64_MAX);
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& read = history_.part(i);
    const std::int32_t writer = read.writes ? i : writes_.find(read.key, read.value);
    if (writer >= 0 && history_.happened(writes_.transaction_of(i))) {
      std::int64_t& known = known_at[static_cast<std::size_t>(writer)];
      known = std::min(known, history_.transaction(writes_.transaction_of(i)).completed);
    }
    if (writer >= 0 || read.value == nothing) continue;
    const auto [first, fresh] = first_values.try_emplace(read.key, read.value);
    if (!fresh && first->second != read.value) first->second = nothing;
  }
  // By the version that was replaced: who read it and wrote the key. Nobody need have written it:
  // it may have been there at first.
  using Version = std::pair<std::int32_t, ValueCode>;  // key and value
  struct Replaced {
    Version version;
    std::int32_t by;  // the part that wrote the next one
  };
  std::vector<Replaced> replaced;
  std::map<Version, std::int32_t> replaced_nodes;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& read = history_.part(i);
    const std::int32_t by = writes_.transaction_of(i);
    if (read.writes || !history_.happened(by)) continue;
    const Transaction& reader = history_.transaction(by);
    const TransactionPart* const begin = history_.begin_of(reader);
    const bool own = std::any_of(begin, &read, [&](const TransactionPart& earlier) {
      return earlier.writes && earlier.key == read.key;
    });
    const std::int32_t writer = read.value == nothing ? -1 : writes_.find(read.key, read.value);
    if (writer >= 0 && history_.failed(writes_.transaction_of(writer))) continue;
    if (own && writer >= 0) graph_.add({by, writes_.transaction_of(writer), overwritten, i});
    if (own) continue;
    const std::int32_t first_node = nodes[static_cast<std::size_t>(read.key)];
    if (read.value == nothing) {
      if (first_node >= 0) graph_.add({by, first_node, read_write, i});
      continue;
    }
    if (writer < 0 && history_.starts_empty) continue;
    if (writer >= 0) graph_.add({writes_.transaction_of(writer), by, write_read, i});
    for (const TransactionPart* later = &read + 1; later != history_.end_of(reader); ++later) {
      if (!later->writes || later->key != read.key) continue;
      const auto write = static_cast<std::int32_t>(later - history_.parts.data());
      replaced.push_back({{read.key, read.value}, write});
      // A read of an intermediate version does not order the final versions.
      if (writer >= 0 && last_write(history_.transaction(writes_.transaction_of(writer)),
                                    read.key) == &history_.part(writer))
        graph_.add({writes_.transaction_of(writer), by, write_write, write});
      break;
    }
    if (writer < 0) {
      if (first_node >= 0 && first_values.at(read.key) == read.value)
        graph_.add({by, first_node, read_write, i});
      continue;
    }
    // In real time, a write that began after this version was known follows it. A version that was
    // read before its own write began is left to the cycle through that read.
    const std::int64_t known =
        std::max(known_at[static_cast<std::size_t>(writer)], invoked(writer));
    const std::vector<std::int32_t>& all = writers[static_cast<std::size_t>(read.key)];
    const auto next = std::upper_bound(
        all.begin(), all.end(), known,
        [&](std::int64_t time, std::int32_t other) { return time < invoked(other); });
    if (next != all.end()) {
      graph_.add(
          {by, first_node + static_cast<std::int32_t>(next - all.begin()), read_write_late, i});
    }
  }
  for (const Replaced& one : replaced) {
    const auto [node, fresh] = replaced_nodes.try_emplace(one.version, -1);
    if (fresh) node->second = graph_.add_node();
    graph_.add({node->second, writes_.transaction_of(one.by), on, one.by});
  }
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& read = history_.part(i);
    if (read.writes || read.value == nothing || !history_.happened(writes_.transaction_of(i)))
      continue;
    const auto node = replaced_nodes.find({read.key, read.value});
    if (node != replaced_nodes.end())
      graph_.add({writes_.transaction_of(i), node->second, read_write, i});
  }
}

// Under the strong session levels, the versions of a register that one process reads and writes
// never go backwards. Elle calls this inference sequential-keys.
void DependencyFinder::add_session_versions() {
  const auto source = [&](const TransactionPart& part) {
    const std::int32_t write = part.value == nothing ? -1 : writes_.find(part.key, part.value);
    return write >= 0 && history_.failed(writes_.transaction_of(write)) ? -1 : write;
  };
  std::map<std::pair<std::int32_t, std::int32_t>, std::int32_t> latest;  // by client and key
  // By the part that wrote a version: the node between its readers and the later writers.
  std::vector<std::int32_t> nodes(history_.parts.size(), -1);
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& part = history_.part(i);
    const std::int32_t by = writes_.transaction_of(i);
    const Transaction& transaction = history_.transaction(by);
    const TransactionPart* const write = last_write(transaction, part.key);
    // Only the first read and the last write of a key matter to other transactions.
    const bool is_external =
        part.writes ? &part == write
                    : std::none_of(history_.begin_of(transaction), &part,
                                   [&](const TransactionPart& one) { return one.key == part.key; });
    const std::int32_t version = is_external ? source(part) : -1;
    if (version < 0) continue;
    std::int32_t& earlier = latest.try_emplace({transaction.client, part.key}, -1).first->second;
    if (earlier >= 0 && earlier != version) {
      const std::int32_t writer = writes_.transaction_of(version);
      std::int32_t& node = nodes[static_cast<std::size_t>(earlier)];
      if (node < 0) node = graph_.add_node();
      graph_.add({node, writer, on, i});
      graph_.add({writes_.transaction_of(earlier), writer, write_write_session, i});
    }
    if (history_.happened(by)) earlier = version;
  }
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const std::int32_t version = history_.part(i).writes ? -1 : source(history_.part(i));
    const std::int32_t node = version < 0 ? -1 : nodes[static_cast<std::size_t>(version)];
    if (node >= 0 && writes_.transaction_of(version) != writes_.transaction_of(i))
      graph_.add({writes_.transaction_of(i), node, read_write_session, i});
  }
}

void DependencyFinder::add_process_edges() {
  std::vector<std::int32_t> last(history_.clients.size(), -1);
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.transactions.size()); ++i) {
    if (history_.failed(i)) continue;
    std::int32_t& before = last[static_cast<std::size_t>(history_.transaction(i).client)];
    if (before >= 0) graph_.add({before, i, same_process, -1});
    if (history_.happened(i)) before = i;
  }
}

// A node for each answer that is followed by an invocation: who was over by then is before it, and
// it is before all that begin later.
void DependencyFinder::add_time_edges() {
  std::vector<std::int32_t> answers;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.transactions.size()); ++i) {
    if (history_.happened(i)) answers.push_back(i);
  }
  std::stable_sort(answers.begin(), answers.end(), [&](std::int32_t a, std::int32_t b) {
    return history_.transaction(a).completed < history_.transaction(b).completed;
  });
  std::size_t over = 0;
  std::int32_t node = -1;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.transactions.size()); ++i) {
    const std::int64_t begins = history_.transaction(i).invoked;
    if (over < answers.size() && history_.transaction(answers[over]).completed < begins) {
      const std::int32_t next = graph_.add_node();
      if (node >= 0) graph_.add({node, next, on, -1});
      node = next;
      for (; over < answers.size() && history_.transaction(answers[over]).completed < begins;
           ++over)
        graph_.add({answers[over], node, real_time, -1});
    }
    if (node >= 0 && !history_.failed(i)) graph_.add({node, i, on, -1});
  }
}

DependencyGraph DependencyFinder::run() {
  if (history_.lists) {
    add_list_edges();
  } else {
    add_register_edges();
    add_session_versions();
  }
  add_process_edges();
  add_time_edges();
  graph_.seal();
  return std::move(graph_);
}

}  // namespace

DependencyGraph dependencies_of(const TransactionHistory& history, const WriteTable& writes) {
  return DependencyFinder(history, writes).run();
}

}  // namespace netsplit::check
