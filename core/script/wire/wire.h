// Calls between the engine and an interpreter in another program, as bytes. Both are of one build,
// so this is no format that lasts. A call is the method's number and its arguments; the answer is
// what it returns.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "core/base/encode.h"
#include "core/script/interpreter.h"

namespace netsplit::script::wire {

// What the engine asks; each is followed by the script's number. The answer begins with whether the
// interpreter has that script.
enum class Call : std::uint8_t {
  read,
  forget,
  handle,
  judge,
  read_meter,
  stopwatch_runs,
  views,
  caption,
  describe,
  narrate
};

// The members that cross.
template <class Value>
auto members(Value& v) {
  using T = std::remove_const_t<Value>;
  if constexpr (std::is_same_v<T, NodeId>) {
    return std::tie(v.value);
  } else if constexpr (std::is_same_v<T, Packed>) {
    return std::tie(v.bytes);
  } else if constexpr (std::is_same_v<T, Node> || std::is_same_v<T, Event>) {
    return std::tie(v.kind, v.content);
  } else if constexpr (std::is_same_v<T, Parameters>) {
    return std::tie(v.values);
  } else if constexpr (std::is_same_v<T, Verdict>) {
    return std::tie(v.holds, v.why, v.nodes, v.events, v.measured, v.decided, v.why_source, v.error,
                    v.advice);
  } else if constexpr (std::is_same_v<T, ScriptError>) {
    return std::tie(v.kind, v.line, v.column, v.is_refusal);
  } else if constexpr (std::is_same_v<T, Fact>) {
    return std::tie(v.name, v.key, v.value, v.node);
  } else if constexpr (std::is_same_v<T, EstablishedFact>) {
    return std::tie(v.key, v.value, v.node, v.by, v.event, v.at_us);
  } else if constexpr (std::is_same_v<T, Operation>) {
    return std::tie(v.name, v.key, v.argument, v.expected);
  } else if constexpr (std::is_same_v<T, OperationRecord>) {
    return std::tie(v.client, v.number, v.operation, v.invoked_us, v.completed_us, v.outcome,
                    v.result, v.effects);
  } else {
    netsplit::detail::require_all_listed<netsplit::detail::count_names(T::field_list())>(v);
    return v.apply_fields([](auto&... member) { return std::tie(member...); });
  }
}

template <class T>
void put(ByteWriter& out, const T& value) {
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    out.integer(zigzag(static_cast<std::int64_t>(value)));
  } else if constexpr (std::is_convertible_v<T, std::string_view>) {
    out.text(value);
  } else if constexpr (std::is_same_v<T, std::shared_ptr<const Phrase>>) {
    out.text(value != nullptr ? encode_phrase(*value) : std::string());
  } else if constexpr (netsplit::detail::is_optional<T>::value) {
    out.integer(value ? 1 : 0);
    if (value) put(out, *value);
  } else if constexpr (netsplit::detail::is_vector<T>::value) {
    out.integer(value.size());
    for (const auto& element : value) put(out, element);
  } else {
    std::apply([&](const auto&... member) { (put(out, member), ...); }, members(value));
  }
}

template <class T>
void get(ByteReader& in, T& value) {
  if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
    value = static_cast<T>(unzigzag(in.integer()));
  } else if constexpr (std::is_same_v<T, std::string>) {
    value = in.text();
  } else if constexpr (std::is_same_v<T, std::string_view>) {
    value = lasting_text(in.text());
  } else if constexpr (std::is_same_v<T, std::shared_ptr<const Phrase>>) {
    const std::string_view encoded = in.text();
    if (encoded.empty()) return;
    if (std::optional<Phrase> decoded = decode_phrase(encoded))
      value = std::make_shared<const Phrase>(std::move(*decoded));
  } else if constexpr (netsplit::detail::is_optional<T>::value) {
    if (in.integer() != 0) get(in, value.emplace());
  } else if constexpr (netsplit::detail::is_vector<T>::value) {
    // Every element takes at least a byte, so a count that is too large makes the reader fail.
    const std::uint64_t count = in.integer();
    value = T(static_cast<std::size_t>(std::min(count, in.remaining() + 1)));
    for (auto& element : value) get(in, element);
  } else {
    std::apply([&](auto&... member) { (get(in, member), ...); }, members(value));
  }
}

template <class... Values>
std::string bytes(const Values&... values) {
  ByteWriter out;
  (put(out, values), ...);
  return std::move(out.bytes);
}

template <class T>
T take(ByteReader& in) {
  T value{};
  get(in, value);
  return value;
}

// Methods of Surroundings, numbered.
template <auto... methods>
struct Methods {
  template <auto method>
  static constexpr std::size_t number() {
    constexpr bool same[] = {std::is_same_v<Methods<method>, Methods<methods>>...};
    std::size_t at = 0;
    while (!same[at]) ++at;
    return at;
  }

  static std::string answer(Surroundings& around, std::string_view call) {
    using Serve = std::string (*)(Surroundings&, ByteReader&);
    static constexpr Serve table[] = {&serve<methods>...};
    ByteReader in(call);
    const auto at = take<std::size_t>(in);
    return at < sizeof...(methods) ? table[at](around, in) : std::string();
  }

 private:
  template <auto method>
  static std::string serve(Surroundings& around, ByteReader& in) {
    return call(around, in, method);
  }

  template <class Returned, class... Arguments>
  static std::string call(Surroundings& around, [[maybe_unused]] ByteReader& in,
                          Returned (Surroundings::*method)(Arguments...)) {
    // Braces read them in order.
    std::tuple<Surroundings*, std::decay_t<Arguments>...> given{
        &around, take<std::decay_t<Arguments>>(in)...};
    if constexpr (std::is_void_v<Returned>) {
      std::apply(method, std::move(given));
      return {};
    } else {
      return bytes(std::apply(method, std::move(given)));
    }
  }
};

// What a script asks back while it runs.
using S = Surroundings;
using Callbacks =
    Methods<&S::name, &S::node_count, &S::first_of, &S::nodes_of, &S::params, &S::self, &S::send,
            &S::set_timer, &S::cancel_timer, &S::choose, &S::chance, &S::work, &S::monotonic,
            &S::wall_clock, &S::invoke, &S::complete, &S::took_effect, &S::establish, &S::state,
            &S::condition, &S::now_us, &S::history, &S::facts, &S::contradiction, &S::messages,
            &S::recent_steps, &S::warn, &S::print, &S::sync, &S::is_model_state, &S::refute_warning,
            &S::observe, &S::reference_outcome>;

}  // namespace netsplit::script::wire
