// The trace hash of each library scenario whose protocol is a script.
#pragma once

#include <array>

#include "tests/golden/trace_hashes.h"

namespace netsplit::test {

inline constexpr auto golden_script_hashes = std::to_array<GoldenHash>({
    {"retry-storm", "7e6bb5105ce1efb3"},
    {"retry-storm-budget", "17a0b5217ca4ee78"},
    {"session-guarantees", "326d2938a55495c0"},
    {"session-guarantees-kept", "1d6899f529b042c6"},
    {"causal-order", "7d640ff844009e1b"},
    {"causal-order-kept", "fbe43606ae66d010"},
    {"write-skew", "8f400ca9122d331f"},
    {"write-skew-serializable", "e13cf09dd6289e64"},
    {"log-exactly-once", "85a4a11037eed7fb"},
    {"log-exactly-once-fenced", "540d8fabcd94f7f7"},
    {"commit-wait", "b23c9d170b2f964b"},
    {"commit-wait-waited", "037fb4760e2ab430"},
    {"payment-escrow", "84ab3b660bc9523c"},
    {"payment-escrow-shares", "4068942621d35543"},
    {"deleted-comes-back", "4d3e8174ffcd7378"},
    {"deleted-comes-back-tombstones", "66f2e4e5e3fc1146"},
    {"failure-suspicion", "a4c796b6e81673d6"},
    {"failure-suspicion-swim", "8c9fb02feb2fa31e"},
    {"global-snapshot", "a5052981c8de0cac"},
    {"inconsistent-cut", "69ecfbbebecab31e"},
    {"global-snapshot-markers", "496de31a0f1cd134"},
    {"byzantine-three", "df1087de56aa48f8"},
    {"byzantine-four", "8670cc947b1b8494"},
    {"byzantine-three-signed", "adb99dfef5f6dd88"},
    {"async-failover", "03929271beaf11d0"},
    {"async-failover-sync", "52c96e16bd14f2a3"},
    {"stale-cache", "01126f5c66e8ee9f"},
    {"stale-cache-leases", "4fb927184444a9ae"},
    {"dual-write", "2a5d2284cdd825f7"},
    {"dual-write-outbox", "3460f3e33fa36752"},
    {"redlock", "7a01c019b73ba529"},
    {"redlock-delayed-restart", "61b6d8dd0d8ae188"},
    {"high-watermark", "076c463eba18c1e6"},
    {"high-watermark-epochs", "0af4511c9fb82705"},
    {"shard-move", "d984aedc6f241333"},
    {"shard-move-handoff", "7c741c69c4373d75"},
    {"two-generals", "41e240f61299fde4"},
    {"two-generals-retry", "684df6dbef744860"},
    {"recharge", "eb52e2d58c0407e6"},
    {"recharge-fixed", "733ea8cccd02b362"},
    {"webhooks", "1c23a0ba8ac67705"},
    {"webhooks-fixed", "e0813a20849539a8"},
    {"stock", "777944a16c271a04"},
    {"stock-fixed", "2482e77ed0badb97"},
    {"mailing", "3871b8cab39af204"},
    {"mailing-fixed", "bdb230cf9cb6f27d"},
    {"offsets", "7689f9e071b8d4c0"},
    {"offsets-fixed", "dd9aa1db9ae3691d"},
    {"early-job", "5c39ab79ea404117"},
    {"early-job-fixed", "16b408904082a044"},
});

}  // namespace netsplit::test
