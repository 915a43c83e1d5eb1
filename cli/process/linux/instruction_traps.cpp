#include "cli/process/linux/instruction_traps.h"

#include <asm/prctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include <bit>
#include <cerrno>
#include <csignal>

namespace netsplit::process {
namespace {

thread_local volatile std::sig_atomic_t traps_enabled = 0;
struct sigaction previous_fault_action {};

bool is_trapped_instruction(const unsigned char* code) {
  return code[0] == 0x0f &&
         (code[1] == 0x31 || code[1] == 0xa2 || (code[1] == 0x01 && code[2] == 0xf9));
}

// The faulting instruction is executed again when this handler returns.
void on_own_fault(int signal, siginfo_t* info, void* context) {
  const greg_t instruction = static_cast<ucontext_t*>(context)->uc_mcontext.gregs[REG_RIP];
  if (info->si_code == SI_KERNEL &&
      is_trapped_instruction(std::bit_cast<const unsigned char*>(instruction)))
    return InstructionTraps::disable();
  InstructionTraps::disable();
  ::sigaction(signal, &previous_fault_action, nullptr);
  if (info->si_code <= 0) ::raise(signal);  // another process sent it, so it would not recur
}

bool install_fault_handler() {
  struct sigaction action {};
  action.sa_sigaction = on_own_fault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  return ::sigaction(SIGSEGV, &action, &previous_fault_action) == 0;
}

}  // namespace

InstructionTraps::InstructionTraps() {
  static const bool installed = install_fault_handler();
  struct sigaction current {};
  ::sigaction(SIGSEGV, nullptr, &current);
  sigset_t blocked{};
  ::pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  can_recover_ =
      installed && current.sa_sigaction == on_own_fault && sigismember(&blocked, SIGSEGV) == 0;
}

void InstructionTraps::enable() const {
  if (traps_enabled != 0 || !can_recover_) return;
  traps_enabled = 1;
  ::prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
  ::syscall(SYS_arch_prctl, ARCH_SET_CPUID, 0);  // fails if the CPU lacks the feature
}

void InstructionTraps::disable() {
  const int saved_errno = errno;
  ::prctl(PR_SET_TSC, PR_TSC_ENABLE);
  ::syscall(SYS_arch_prctl, ARCH_SET_CPUID, 1);
  traps_enabled = 0;
  errno = saved_errno;
}

}  // namespace netsplit::process
