// Runs nodes as ordinary processes on the machine's clock. Such a run cannot be repeated.
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <map>

#include "cli/process/posix/child.h"

namespace netsplit::process {
namespace {

// Appends what the pipe holds, up to a limit. Closes the pipe at its end.
void drain(Descriptor& pipe, std::string& text) {
  char buffer[1 << 16];
  while (pipe.get() >= 0 && text.size() < maelstrom::output_bytes_max / 16) {
    const ssize_t count = ::read(pipe.get(), buffer, sizeof buffer);
    if (count == 0) pipe = Descriptor();
    if (count <= 0) return;
    text.append(buffer, static_cast<std::size_t>(count));
  }
}

void reap(pid_t pid) {
  while (::waitpid(pid, nullptr, 0) < 0 && errno == EINTR) {
  }
}

class RealTimeNode;
using RealTimeNodes = std::map<std::int32_t, RealTimeNode*>;

class RealTimeNode final : public maelstrom::NodeProcess {
 public:
  RealTimeNode(RealTimeNodes& all, std::int32_t index, Child guard, Child child)
      : all_(all), index_(index), guard_(std::move(guard)), child_(std::move(child)) {
    all_[index_] = this;
  }
  ~RealTimeNode() override {
    all_.erase(index_);
    ::kill(-guard_.pid, SIGKILL);
    reap(guard_.pid);
    if (exited_) return;
    ::kill(child_.pid, SIGKILL);  // it may have left the group
    reap(child_.pid);
  }

  maelstrom::NodeOutput run(Time now_us, std::string_view input) override {
    maelstrom::NodeOutput output;
    pending_ += input;
    feed(child_.in, pending_);
    int status = 0;
    exited_ = ::waitpid(child_.pid, &status, WNOHANG) == child_.pid;
    drain(child_.out, output.out);
    drain(child_.err, output.err);
    if (exited_) output.failure = exit_text(status);
    // No pipe signals an exit reliably, so the node is polled.
    if (now_us >= next_poll_us_) next_poll_us_ = now_us + milliseconds(100);
    output.next_us = next_poll_us_;
    return output;
  }

  void set_paused(bool paused) override {
    paused_ = paused;
    ::kill(-guard_.pid, paused ? SIGSTOP : SIGCONT);
    ::kill(guard_.pid, SIGCONT);
  }

  void add_pipes(std::vector<pollfd>& pipes) const {
    pipes.push_back({paused_ ? -1 : child_.out.get(), POLLIN, 0});
    pipes.push_back({paused_ ? -1 : child_.err.get(), POLLIN, 0});
    pipes.push_back({paused_ || pending_.empty() ? -1 : child_.in.get(), POLLOUT, 0});
  }

 private:
  RealTimeNodes& all_;
  std::int32_t index_;
  Child guard_, child_;
  std::string pending_;
  Time next_poll_us_ = 0;
  bool paused_ = false;
  bool exited_ = false;
};

class RealTimeHost final : public maelstrom::NodeHost {
 public:
  explicit RealTimeHost(Program program) : program_(std::move(program)) {}

  Result<std::unique_ptr<maelstrom::NodeProcess>> start(std::int32_t node, std::uint64_t) override {
    // The guard leads the node's process group. Its input ends when this process ends, even by
    // SIGKILL, and it then kills the group.
    const Program shell{"/bin/sh", {"-c", "trap '' HUP TERM; read -r line; kill -KILL 0"}, "/"};
    Result<Child> guard = start_child(shell, {});
    if (!guard) return guard.failure();
    ChildOptions options;
    options.group = guard.value().pid;
    Result<Child> child = start_child(program_, options);
    if (!child) return child.failure();
    return std::unique_ptr<maelstrom::NodeProcess>(std::make_unique<RealTimeNode>(
        nodes_, node, std::move(guard).value(), std::move(child).value()));
  }

  maelstrom::Wakeup wait(Time until_us) override {
    std::vector<pollfd> pipes;
    std::vector<std::int32_t> owners;
    for (const auto& [index, node] : nodes_) {
      node->add_pipes(pipes);
      owners.resize(pipes.size(), index);
    }
    while (now_us() < until_us) {
      // poll() counts milliseconds. The last fraction of one is spent in short sleeps.
      const Time left_ms = std::clamp<Time>((until_us - now_us()) / 1000, 0, 1000);
      const int ready =
          ::poll(pipes.data(), static_cast<nfds_t>(pipes.size()), static_cast<int>(left_ms));
      for (std::size_t i = 0; ready > 0 && i < pipes.size(); ++i) {
        const std::size_t at = ++turn_ % pipes.size();
        if (pipes[at].revents != 0) return {std::min(now_us(), until_us), owners[at]};
      }
      if (left_ms == 0) ::usleep(50);
    }
    return {now_us(), -1};
  }

 private:
  Time now_us() const {
    const auto elapsed = std::chrono::steady_clock::now() - began_;
    return std::chrono::duration_cast<std::chrono::microseconds>(elapsed).count();
  }

  Program program_;
  RealTimeNodes nodes_;
  std::size_t turn_ = 0;  // rotates, so that a talkative node cannot starve the others
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

}  // namespace

Status check_processes() { return Done{}; }

std::unique_ptr<maelstrom::NodeHost> real_time_host(const Program& program) {
  return std::make_unique<RealTimeHost>(program);
}

}  // namespace netsplit::process
