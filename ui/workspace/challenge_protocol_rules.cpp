#include "ui/workspace/challenge_protocol_rules.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "core/challenge/rules.h"
#include "core/library/challenge_map.h"

namespace netsplit::ui {
namespace {

struct ProtocolRule {
  std::string_view subject;    // the name of a protocol, or the id of a challenge
  std::string_view condition;  // "parameter=value"; empty if the rule always applies
  Phrase text;
};

const std::vector<ProtocolRule>& all_protocol_rules() {
  static const std::vector<ProtocolRule> rules{
      {"break-lost-response", "",
       phrase("The client sends Put once, and starts a timeout of 1 second.")},
      {"break-lost-response", "",
       phrase("The server stores the value of each Put, and responds with Done.")},
      {"break-lost-response", "",
       phrase("The client reports success if Done arrives before the timeout, and a failure "
              "otherwise.")},
      {"break-two-admins", "", phrase("A team first sends Check to the other team's server.")},
      {"break-two-admins", "", phrase("A server responds with Online, unless it is rebooting.")},
      {"break-two-admins", "",
       phrase("When a team receives Online, it sends Reboot to its own server, which is then "
              "offline for 2 seconds.")},
      {"idempotency", "",
       phrase("Carol sends PlaceOrder to the shop, and repeats it after each timeout until she "
              "receives Placed.")},
      {"idempotency", "key=intent",
       phrase("Every PlaceOrder for the same order carries the same idempotency key.")},
      {"idempotency", "store=check_then_act",
       phrase("If the shop has stored the key, it responds with the stored receipt and does not "
              "ask the bank.")},
      {"idempotency", "",
       phrase("To place an order, the shop sends Charge to the bank. When the bank responds with "
              "Charged, the shop sends Placed to Carol.")},
      {"idempotency", "store=check_then_act",
       phrase("The shop stores the key when Charged arrives. The bank never sees the key, and "
              "executes every Charge.")},
      {"idempotency", "store=none", phrase("The bank executes every Charge that it receives.")},
      {"idempotency", "store=atomic",
       phrase("The bank writes a charge and its key to disk in one step. For a key that it has, "
              "the bank only repeats the receipt.")},
      {"idempotency", "key_expiry=3s",
       phrase("The bank deletes a key 3 seconds after the charge.")},
      {"page_load", "",
       phrase("The client sends Get for one record, and requests the next record when a response "
              "arrives.")},
      {"page_load", "", phrase("After a timeout, the client repeats its unanswered Get.")},
      {"page_load", "", phrase("The server responds to every Get with a Records message.")},
      {"page_load", "",
       phrase("The client adds every response to the page, until the page has as many records as "
              "it needs.")},
      {"state_sync", "",
       phrase("In each round, the shop changes some records. It sends an Update with the records "
              "that have changed since the previous Update.")},
      {"state_sync", "",
       phrase("The branch keeps the newest version of each record, and responds with Ack.")},
      {"state_sync", "", phrase("The shop never repeats an Update, even if no Ack arrives.")},
      {"secure_channel", "",
       phrase("Alice sends one Transfer, which Mallory's router forwards to the bank.")},
      {"secure_channel", "",
       phrase("A Transfer carries a message authentication code. The bank refuses a Transfer whose "
              "code does not match its contents.")},
      {"secure_channel", "nonce=off",
       phrase("The bank executes every Transfer from Alice that has a matching code.")},
      {"secure_channel", "nonce=on",
       phrase("The bank writes a transfer and its nonce to disk in one step, and refuses a "
              "Transfer whose nonce is on its disk.")},
      {"name_service", "",
       phrase("A server sends Here to the registry every 2 seconds, and when it starts to retire. "
              "The message says whether the server is serving.")},
      {"name_service", "",
       phrase("The registry confirms a deregistration with Noted. The server shuts down 1.2 "
              "seconds after it receives Noted.")},
      {"name_service", "",
       phrase("Before her first call, Ada sends Where, and the registry responds with the servers "
              "that it lists at that time.")},
      {"name_service", "",
       phrase("Ada calls the cached servers in turn, and never refreshes her cache.")},
      {"replica_fanout", "",
       phrase("The origin sends the update to one relay in each zone, and each relay forwards it "
              "within its zone.")},
      {"replica_fanout", "", phrase("A replica responds to every update with Ack.")},
      {"replica_fanout", "",
       phrase("A sender repeats the update every second until it receives the Ack.")},
      {"replica_fanout", "",
       phrase("Every byte between two zones costs money, in either direction.")},
      {"rolling_upgrade", "",
       phrase("The shop sends each order to the broker as a Record, and the broker passes the "
              "order on to billing.")},
      {"rolling_upgrade", "",
       phrase("A Record contains only bytes. It does not say which version wrote it.")},
      {"rolling_upgrade", "",
       phrase("A service reads and writes the byte layout of the version that it is running at "
              "that time.")},
      {"heartbeats", "", phrase("Each node sends the other node a Heartbeat every second.")},
      {"heartbeats", "",
       phrase("A new Heartbeat restarts the receiver's timeout of 2.5 seconds, and ends any "
              "suspicion.")},
      {"heartbeats", "",
       phrase("When the timeout expires, the node suspects that the other node has crashed.")},
      {"quorum_register", "ask_version=on",
       phrase("Before a write, the client sends Ask to all replicas, and waits for two responses "
              "to learn the highest version.")},
      {"quorum_register", "",
       phrase("A writer sends Store to all three replicas. The write is complete when two replicas "
              "have responded with Stored.")},
      {"quorum_register", "", phrase("A replica keeps the value with the highest version.")},
      {"quorum_register", "after_read=nothing_more",
       phrase("A reader sends Ask to all three replicas, and returns the newer value of the first "
              "two responses. It writes nothing back.")},
      {"quorum_register", "give_up=2s",
       phrase("Every 700 ms, the client repeats its request to the replicas that have not "
              "responded. It gives up after 2 seconds.")},
      {"anti_entropy", "",
       phrase("A server stores a client's Put and responds with Done at once.")},
      {"anti_entropy", "",
       phrase("The server also sends Store to the other server, and repeats it every 700 ms until "
              "Stored arrives.")},
      {"anti_entropy", "",
       phrase("A server answers Get from its own copy, without asking the other server.")},
      {"break-wall-order", "",
       phrase("The sender timestamps the departure of a message with its own wall clock.")},
      {"break-wall-order", "",
       phrase("The receiver timestamps the arrival with its own wall clock.")},
      {"break-wall-order", "",
       phrase("The clocks start with the same time, and nothing synchronizes them afterwards.")},
      {"break-lamport-restart", "",
       phrase("A process adds 1 to its counter for each event, and uses the result as the event's "
              "timestamp.")},
      {"break-lamport-restart", "",
       phrase("A message carries the sender's counter. The receiver takes the larger of that "
              "number and its own counter, and adds 1.")},
      {"break-lamport-restart", "",
       phrase("The counter is kept in memory, and is 0 whenever a process starts.")},
      {"vector_conflict", "",
       phrase("A write replaces what the region holds, and the region sends the new version to the "
              "other region as a Copy.")},
      {"vector_conflict", "compare=wall_clock",
       phrase("A version carries the time on its writer's wall clock.")},
      {"vector_conflict", "compare=wall_clock",
       phrase("When a Copy arrives, the region keeps only the version with the later time.")},
      {"vector_conflict", "compare=lamport",
       phrase("A version carries its writer's Lamport timestamp, which is higher than the "
              "timestamp of every version that the writer has received.")},
      {"vector_conflict", "compare=lamport",
       phrase("When a Copy arrives, the region keeps only the version with the higher timestamp. A "
              "fixed order of the regions breaks ties.")},
      {"vector_conflict", "compare=vector",
       phrase("A version carries a vector, which counts the writes of each region that its writer "
              "had seen.")},
      {"vector_conflict", "compare=vector",
       phrase("When a Copy arrives, the region discards a version only if the other version's "
              "vector is at least as high in every entry. Otherwise it keeps both.")},
      {"two_phase_commit", "",
       phrase("The coordinator sends Prepare to every shard. A shard locks its row, logs its vote, "
              "and responds with Yes.")},
      {"two_phase_commit", "log_first=on",
       phrase("When all shards have voted Yes, the coordinator logs a commit record, and then "
              "sends Commit.")},
      {"two_phase_commit", "log_first=off",
       phrase("When all shards have voted Yes, the coordinator sends Commit, and logs a commit "
              "record 200 ms later.")},
      {"two_phase_commit", "",
       phrase("If a vote is still missing after 1 second, the coordinator sends Abort.")},
      {"two_phase_commit", "",
       phrase("A shard that has voted Yes keeps its lock until it learns the decision, and sends "
              "Inquire to the coordinator every second.")},
      {"two_phase_commit", "",
       phrase("A restarted node knows only its log. A restarted coordinator repeats Commit if it "
              "finds a commit record, and otherwise answers Inquire with Abort.")},
      {"three_phase_commit", "",
       phrase("The coordinator sends Prepare to every shard. When all shards have voted Yes, it "
              "sends PreCommit, and each shard responds with Ack.")},
      {"three_phase_commit", "",
       phrase("The coordinator sends Commit when it has every Ack. If it has only some after 500 "
              "ms, it assumes that the other shards have crashed, and commits too.")},
      {"three_phase_commit", "",
       phrase("A shard that has voted Yes and waits too long sends Ask to the other nodes. It "
              "adopts any decision that they report.")},
      {"three_phase_commit", "",
       phrase("Otherwise the shard commits if it, or a shard that responds, has received "
              "PreCommit. If not, it aborts.")},
      {"saga", "",
       phrase("The coordinator sends Do to payments, and then to shipping. A service commits its "
              "step at once and responds with Done, or refuses it with Failed.")},
      {"saga", "", phrase("The coordinator repeats an unanswered request after 1 second.")},
      {"saga", "tries=2", phrase("A step fails if two attempts remain unanswered.")},
      {"saga", "",
       phrase("When a step fails, the coordinator sends Compensate for every step that may have "
              "taken effect, in reverse order.")},
      {"saga", "idempotent=off",
       phrase("A service that has done its step undoes it for every Compensate that arrives, and "
              "responds with Compensated.")},
      {"break-saga-dirty-read", "",
       phrase("A service answers Read with the steps that it has done and not undone, even if the "
              "saga is unfinished.")},
      {"lease_lock", "",
       phrase("A client sends Acquire. The lock service grants the lock to one client at a time, "
              "for 5 seconds, and the other client waits.")},
      {"lease_lock", "",
       phrase("The holder works for a while, sends Write to storage, and sends Release when "
              "storage has responded.")},
      {"lease_lock", "",
       phrase("When the lease expires, the lock service grants the lock to the next client, and "
              "does not notify the old holder.")},
      {"lease_lock", "lease_clock=wall",
       phrase("Whenever Acquire arrives, the lock service also compares the end of the lease with "
              "its wall clock.")},
      {"lease_lock", "check_lease=on",
       phrase("Just before it sends Write, the holder checks its own clock, and abandons the write "
              "if the lease has expired.")},
      {"lease_lock", "fencing=off", phrase("Storage accepts every Write.")},
      {"lease_lock", "fencing=token",
       phrase(
           "Each grant has a higher token than the previous grant, and Write carries that token.")},
      {"lease_lock", "fencing=token",
       phrase("Storage keeps the highest accepted token on its disk, and rejects a Write with a "
              "lower token.")},
      {"raft", "",
       phrase("A server starts an election when its election timer expires, or when an operator "
              "tells it to. It increments its term, votes for itself, and sends RequestVote.")},
      {"raft", "",
       phrase("A server grants its vote only if it has no record of a vote for another candidate "
              "in that term. Two of the three votes elect a leader.")},
      {"raft", "election_restriction=on",
       phrase("A server refuses a candidate whose log is less up to date than its own.")},
      {"raft", "election_restriction=off",
       phrase("A server votes without comparing the candidate's log with its own.")},
      {"raft", "",
       phrase("A server that receives a higher term from another server adopts that term and "
              "becomes a follower.")},
      {"raft", "",
       phrase("The leader replicates its log with AppendEntries. An entry of its term is committed "
              "once two servers store it.")},
      {"raft", "save_vote=on",
       phrase("A restarted server is a follower, and reads its term, its vote and its log from "
              "disk.")},
      {"raft", "save_vote=off",
       phrase("A restarted server is a follower, and reads its term and its log from disk. Its "
              "vote is not on disk.")},
      {"raft", "reads=at_once",
       phrase("A leader answers a read from its own state at once, and remains the leader even if "
              "its followers stop responding.")},
      {"paxos", "", phrase("A proposer sends Prepare with a new ballot number to all acceptors.")},
      {"paxos", "",
       phrase("An acceptor that has promised no higher ballot responds with Promise, and reports "
              "the last value that it accepted.")},
      {"paxos", "adopt=on",
       phrase("After two promises, the proposer sends Accept with the reported value of the "
              "highest ballot, or with its own value if none was reported.")},
      {"paxos", "adopt=off",
       phrase("After two promises, the proposer sends Accept with its own value.")},
      {"paxos", "",
       phrase("An acceptor accepts the value unless it has promised a higher ballot. A value is "
              "chosen once two acceptors accept it in the same ballot.")},
      {"paxos", "",
       phrase("The proposer then sends Decided to the other proposer. A proposer that knows the "
              "decision starts no ballot.")},
      {"paxos", "save=off",
       phrase("An acceptor keeps its promise and its accepted value only in memory.")},
  };
  return rules;
}

bool meets_rule_condition(const Setup& setup, const ProtocolInfo& protocol,
                          std::string_view condition) {
  const auto matches = [&](const ParameterInfo& info) {
    const std::string name(info.name);
    return condition ==
           name + "=" + format_parameter(info, challenge::parameter_value(setup, name));
  };
  return condition.empty() ||
         std::any_of(protocol.parameters.begin(), protocol.parameters.end(), matches);
}

}  // namespace

std::vector<Phrase> protocol_rules(const Scenario& challenge, const ProtocolInfo& protocol) {
  std::vector<Phrase> texts;
  if (unit_of_challenge(challenge.id) == nullptr) return texts;
  for (const ProtocolRule& rule : all_protocol_rules()) {
    if ((rule.subject == protocol.name || rule.subject == challenge.id) &&
        meets_rule_condition(challenge.setup, protocol, rule.condition))
      texts.push_back(rule.text);
  }
  return texts;
}

}  // namespace netsplit::ui
