#include "core/script/interpreter/interpreter_names.h"

#include "core/base/bytes.h"
#include "core/base/names.h"

namespace netsplit::script {
namespace {

constexpr std::uint32_t not_in_source = UINT32_MAX;
constexpr std::size_t others_max = 10'000;

}  // namespace

std::string packed_name(std::string_view name) {
  const bool capital = !name.empty() && name[0] >= 'A' && name[0] <= 'Z';
  return capital ? std::string(name) : snake_case(name);
}

FieldNames::~FieldNames() {
  for (const FieldName& name : names_) JS_FreeAtom(context_, name.atom);
}

void FieldNames::add_all(const SourceText& source) {
  // A text that is packed like a word is another spelling of it, as lessons have them.
  for (const auto kind : {SourceToken::Kind::word, SourceToken::Kind::text}) {
    std::uint32_t place = 0;
    std::size_t skipped_until = 0;
    const SourceTokens& tokens = source.tokens();
    for (const SourceToken& token : tokens) {
      const auto index = static_cast<TokenIndex>(place++);
      // Releases up to 0.2 ignored the rest of the line after `i++ /`. The order of the names is
      // part of the trace hash, so their share links reproduce only if those names stay ignored.
      if (tokens.is(index, {"/"}) && tokens.is(index - 1, {"+", "-"}))
        skipped_until = source.text().find('\n', token.begin);
      if (token.kind != kind || token.text.size() > 100 || token.begin < skipped_until) continue;
      const JSAtom atom = JS_NewAtomLen(context_, token.text.data(), token.text.size());
      if (!by_atom_.contains(atom)) add(JS_DupAtom(context_, atom), token.text, place);
      JS_FreeAtom(context_, atom);
    }
  }
}

void FieldNames::add_alias(std::string_view packed, std::string_view name) {
  const JSAtom atom = JS_NewAtomLen(context_, name.data(), name.size());
  names_.push_back({atom, 0, std::string(name), std::string(packed), {}, false});
  by_packed_.try_emplace(names_.back().packed, &names_.back());
}

const FieldName& FieldNames::add(JSAtom atom, std::string_view text, std::uint32_t place) {
  FieldName& name = names_.emplace_back();
  name.atom = atom;
  name.place = place;
  name.text = text;
  name.packed = place == not_in_source || keeps_spelling_ ? std::string(text) : packed_name(text);
  ByteWriter writer;
  writer.text(name.packed);
  name.bytes = std::move(writer.bytes);
  name.is_taken = !by_packed_.try_emplace(name.packed, &name).second;
  by_atom_.emplace(atom, &name);
  return name;
}

const FieldName& FieldNames::look_up(JSAtom atom) {
  const auto found = by_atom_.find(atom);
  if (found != by_atom_.end()) return *found->second;
  const char* text = JS_AtomToCString(context_, atom);
  const FieldName& name =
      add(JS_DupAtom(context_, atom), text != nullptr ? text : "", not_in_source);
  JS_FreeCString(context_, text);
  return name;
}

JSAtom FieldNames::atom(std::string_view packed) {
  const auto found = by_packed_.find(packed);
  if (found != by_packed_.end()) return found->second->atom;
  const JSAtom atom = JS_NewAtomLen(context_, packed.data(), packed.size());
  return add(atom, packed, not_in_source).atom;
}

void FieldNames::tidy() {
  if (names_.size() < kept_ + others_max) return;
  recent_.fill(nullptr);
  while (names_.size() > kept_) {
    FieldName& name = names_.back();
    by_atom_.erase(name.atom);
    const auto known = by_packed_.find(name.packed);
    if (known != by_packed_.end() && known->second == &name) by_packed_.erase(known);
    JS_FreeAtom(context_, name.atom);
    names_.pop_back();
  }
}

}  // namespace netsplit::script
