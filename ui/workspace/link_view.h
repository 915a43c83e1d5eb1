// The part of a link's view that all screens of a run share: the selection and the sequence
// diagram. A link is untrusted, so every entry is checked against the run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/library/share_link.h"

namespace netsplit::ui {

struct Scene;
struct Workspace;

// These remove the entry. They return nothing if it is missing, or is not a natural number.
std::optional<std::string> take_text(LinkView& view, std::string_view key);
std::optional<std::int64_t> take_number(LinkView& view, std::string_view key);

// Each `restore` function works as Screen::restore does.
void describe_selection(const Scene& scene, LinkView& view);
bool restore_selection(Workspace& workspace, LinkView& view);

// For a screen that opens the sequence diagram itself.
void describe_sequence_step(const Scene& scene, LinkView& view);
bool restore_sequence_step(Workspace& workspace, LinkView& view);

// A verdict is never taken from a link. The receiver searches for as long as the sender did, within
// a limit.
std::optional<std::int64_t> take_verification_ms(LinkView& view);

}  // namespace netsplit::ui
