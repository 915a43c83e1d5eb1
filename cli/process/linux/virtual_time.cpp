// Starts node programs under ptrace and seccomp. Only the children that this file starts, and
// their descendants, are traced and filtered.
#include <linux/seccomp.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "cli/process/linux/system_call_filter.h"
#include "cli/process/linux/traced_node.h"

namespace netsplit::process {
namespace {

// The exit status of a child to which the kernel refuses ptrace or seccomp.
constexpr int refused_status = 126;

// Runs in the child, between fork and execve.
void become_traced(pid_t parent, const sock_fprog& filter) {
  // This covers the time until the tracer has set PTRACE_O_EXITKILL.
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent || trace(PTRACE_TRACEME, 0) != 0) ::_exit(refused_status);
  // Some containers forbid this. Then only programs that depend on addresses fail to repeat.
  ::personality(ADDR_NO_RANDOMIZE);
  ::kill(::getpid(), SIGSTOP);
  if (::prctl(PR_SET_TSC, PR_TSC_SIGSEGV) != 0 || ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
      ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0)
    ::_exit(refused_status);
}

class VirtualTimeHost final : public maelstrom::NodeHost {
 public:
  explicit VirtualTimeHost(Program program) : program_(std::move(program)) {}

  Result<std::unique_ptr<maelstrom::NodeProcess>> start(std::int32_t, std::uint64_t seed) override {
    const sock_fprog filter{static_cast<std::uint16_t>(filter_.size()), filter_.data()};
    ChildOptions options;
    // A JVM keeps its statistics in a file named after its process id, which runs would share.
    options.environment = {"JAVA_TOOL_OPTIONS=-XX:-UsePerfData"};
    options.before_exec = [&filter, parent = ::getpid()] { become_traced(parent, filter); };
    Result<Child> child = start_child(program_, options);
    if (!child) return child.failure();
    const pid_t pid = child.value().pid;
    if (!WIFSTOPPED(tracer_.wait(pid))) return Error{"ptrace is not permitted here"};
    trace(PTRACE_SETOPTIONS, pid, 0,
          PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEEXEC |
              PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK);
    return std::unique_ptr<maelstrom::NodeProcess>(
        std::make_unique<TracedNode>(tracer_, std::move(child).value(), seed));
  }

 private:
  Program program_;
  Filter filter_ = filter_for(TracedNode::intercepted_calls());
  Tracer tracer_;
};

}  // namespace

Status check_virtual_time() {
  VirtualTimeHost host({"/bin/sh", {"-c", "read -r line; echo \"$line\"; read -r line"}, "/"});
  const Result<std::unique_ptr<maelstrom::NodeProcess>> shell = host.start(0, 0);
  if (!shell) return shell.failure();
  const maelstrom::NodeOutput output = shell.value()->run(0, "ready\n");
  if (output.failure == exit_text(W_EXITCODE(refused_status, 0)))
    return Error{"this system restricts ptrace or seccomp"};
  if (!output.failure.empty())
    return Error{"the self-test of virtual time failed: /bin/sh " + output.failure};
  if (output.out != "ready\n")
    return Error{"the self-test of virtual time failed: /bin/sh wrote the wrong output"};
  return Done{};
}

std::unique_ptr<maelstrom::NodeHost> virtual_time_host(const Program& program) {
  return std::make_unique<VirtualTimeHost>(program);
}

}  // namespace netsplit::process
