// The templates from which a user starts a design or a protocol.
#pragma once

#include <string_view>

#include "core/base/translatable.h"

namespace netsplit {

struct DesignTemplate {
  std::string_view name;  // the argument of the window's command `code`
  const char* title;
  // Without a description, the template borrows that of its experiment or of its C++ twin.
  const char* about = nullptr;
  std::string_view experiment = {};
};

inline constexpr DesignTemplate design_templates[] = {
    {"checkout", translatable("Design: checkout"),
     translatable("A shop remembers paid orders in a cache. Can a customer be charged twice?")},
    {"early_job", translatable("Design: a job that runs before the commit"), nullptr, "early-job"},
    {"mailing", translatable("Design: a long mailing job"), nullptr, "mailing"},
    {"offsets", translatable("Design: concurrent records and one offset"), nullptr, "offsets"},
    {"recharge", translatable("Design: automatic recharge"), nullptr, "recharge"},
    {"stock", translatable("Design: the last item in stock"), nullptr, "stock"},
    {"webhooks", translatable("Design: subscription webhooks"), nullptr, "webhooks"},
    {"new", translatable("New protocol"),
     translatable("A small protocol in JavaScript, as a starting point for your own.")},
    {"lesson", translatable("Write your first protocol"),
     translatable("Ten minutes of JavaScript: build a counter, find its bug with the model "
                  "checker, and fix it.")},
    {"gossip", translatable("Gossip")},
    {"lease_lock", translatable("Lease lock")},
    {"raft", translatable("Raft")},
    {"two_phase_commit", translatable("Two-phase commit")},
};

}  // namespace netsplit
