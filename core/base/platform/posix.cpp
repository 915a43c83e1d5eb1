// Linux, macOS, and WebAssembly under Node.
#include "core/base/platform/platform.h"

#include <fcntl.h>
#include <pthread.h>
#include <spawn.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <utility>
#include <vector>

#if defined(__linux__)
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#elif defined(__APPLE__)
#include <dlfcn.h>
#include <mach-o/dyld.h>
#elif defined(__EMSCRIPTEN__)
#include <emscripten.h>

// Emscripten's own usleep keeps a processor busy.
EM_JS(void, js_sleep, (int duration_ms),
      { Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, duration_ms); });
#endif

namespace netsplit::platform {
namespace {

#if defined(__APPLE__)
constexpr bool is_macos = true;
#else
constexpr bool is_macos = false;
#endif

#if defined(__SANITIZE_ADDRESS__)
[[maybe_unused]] constexpr bool has_address_sanitizer = true;
#elif defined(__has_feature)
[[maybe_unused]] constexpr bool has_address_sanitizer = __has_feature(address_sanitizer);
#else
[[maybe_unused]] constexpr bool has_address_sanitizer = false;
#endif

#if defined(MSG_NOSIGNAL)
constexpr int send_flags = MSG_NOSIGNAL;
#else
constexpr int send_flags = 0;
#endif

constexpr int child_descriptor = STDIN_FILENO;  // the sandbox's end of the connection

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

std::string own_program() {
#if defined(__APPLE__)
  std::array<char, 4096> path{};
  std::uint32_t size = path.size();
  return _NSGetExecutablePath(path.data(), &size) == 0 ? path.data() : "";
#else
  return "/proc/self/exe";
#endif
}

Error system_error(const char* what, int number) {
  return Error{std::string(what) + ": " + std::strerror(number)};
}

// The number in a file that holds nothing else; 0 where there is none.
std::int64_t number_in(const char* path) {
  std::FILE* file = std::fopen(path, "rb");
  if (file == nullptr) return 0;
  long long number = 0;
  if (std::fscanf(file, "%lld", &number) != 1) number = 0;
  std::fclose(file);
  return number;
}

// Returns the child's wait status.
int wait_for(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

// The program may outlive this one, so a grandchild runs it, without this program's standard input
// and output. A successful exec closes the pipe, and a failed one writes to it.
Status start_detached(std::vector<std::string> words) {
  std::vector<char*> pointers(words.size() + 1);
  for (std::size_t i = 0; i < words.size(); ++i) pointers[i] = words[i].data();
  std::array<int, 2> ends{};
  if (pipe(ends.data()) != 0) return system_error("pipe", errno);
  for (const int end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
  const pid_t child = fork();
  if (child == 0) {
    setsid();
    const int null_device = open("/dev/null", O_RDWR | O_CLOEXEC);
    for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) dup2(null_device, stream);
    const pid_t grandchild = fork();
    if (grandchild == 0) execvp(pointers[0], pointers.data());
    const int reason = errno;
    _exit(grandchild <= 0 && write(ends[1], &reason, sizeof reason) < 0 ? 1 : 0);
  }
  int reason = child < 0 ? errno : 0;
  close(ends[1]);
  while (child > 0 && read(ends[0], &reason, sizeof reason) < 0 && errno == EINTR) {
  }
  close(ends[0]);
  if (child > 0) wait_for(child);
  return reason == 0 ? Status(Done{}) : system_error(pointers[0], reason);
}

constexpr const char* desktop_app = "netsplit-desktop";

// Beside this program, and then on the PATH. Empty if there is no display.
std::vector<std::string> desktop_app_paths() {
  if (!is_macos && variable("DISPLAY").empty() && variable("WAYLAND_DISPLAY").empty()) return {};
  std::error_code ignored;
  const std::filesystem::path own = std::filesystem::canonical(own_program(), ignored);
  if (own.empty()) return {desktop_app};
  return {(own.parent_path() / desktop_app).string(), desktop_app};
}

class Socket final : public Connection {
 public:
  Socket(int descriptor, pid_t child) : descriptor_(descriptor), child_(child) {}
  ~Socket() override {
    close(descriptor_);
    if (child_ == 0) return;
    kill(child_, SIGKILL);
    wait_for(child_);
  }

  bool send(std::string_view bytes) override {
    while (!bytes.empty()) {
      const ssize_t sent = ::send(descriptor_, bytes.data(), bytes.size(), send_flags);
      if (sent < 0 && errno != EINTR) return false;
      if (sent > 0) bytes.remove_prefix(static_cast<std::size_t>(sent));
    }
    return true;
  }

  bool receive_more(std::string& bytes) override {
    std::array<char, 16 << 10> part;
    const ssize_t count = read(descriptor_, part.data(), part.size());
    if (count > 0) bytes.append(part.data(), static_cast<std::size_t>(count));
    return count > 0 || (count < 0 && errno == EINTR);
  }

 private:
  int descriptor_;
  pid_t child_;  // 0 at the child's own end
};

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))
Status forbid_system_calls() {
#if defined(__x86_64__)
  constexpr std::uint32_t architecture = AUDIT_ARCH_X86_64;
#else
  constexpr std::uint32_t architecture = AUDIT_ARCH_AARCH64;
#endif
  std::vector<sock_filter> filter = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, arch)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, architecture, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
  for (const int call :
       {SYS_read, SYS_sendto, SYS_brk, SYS_mmap, SYS_mremap, SYS_munmap, SYS_madvise, SYS_futex,
        SYS_clock_gettime, SYS_gettimeofday, SYS_rt_sigreturn, SYS_exit, SYS_exit_group}) {
    filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(call), 0, 1));
    filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
  }
  filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM));
  const sock_fprog program{static_cast<std::uint16_t>(filter.size()), filter.data()};
  if (prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
      prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0)
    return system_error("seccomp", errno);
  return Done{};
}
#elif defined(__APPLE__)
// Apple has deprecated sandbox_init, so the program must also start on a system that lacks it.
Status forbid_system_calls() {
  using SandboxInit = int (*)(const char* profile, std::uint64_t flags, char** why);
  const auto init = reinterpret_cast<SandboxInit>(dlsym(RTLD_DEFAULT, "sandbox_init"));
  char* why = nullptr;
  if (init != nullptr && init("(version 1)(deny default)", 0, &why) == 0) return Done{};
  return Error{why != nullptr ? why : "sandbox_init failed"};
}
#else
Status forbid_system_calls() { return Error{"this system has no supported sandbox"}; }
#endif

void close_other_descriptors() {
#if defined(SYS_close_range)
  if (syscall(SYS_close_range, child_descriptor + 1, ~0U, 0) == 0) return;
#endif
  const auto limit = std::clamp<std::int64_t>(sysconf(_SC_OPEN_MAX), 1024, 1 << 20);
  for (int descriptor = child_descriptor + 1; descriptor < limit; ++descriptor) close(descriptor);
}

}  // namespace

void prepare_process() {}

std::string settings_folder() {
  const std::string home = variable("HOME");
  if (is_macos) return home.empty() ? "" : home + "/Library/Application Support/Netsplit";
  const std::string config = variable("XDG_CONFIG_HOME");
  if (config.starts_with('/')) return config + "/netsplit";  // XDG: a relative path is invalid
  return home.empty() ? "" : home + "/.config/netsplit";
}

// POSIX, "Environment variables", 8.2: the first one that is set counts.
std::string system_language() {
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    if (std::string tag = variable(name); !tag.empty()) return tag;
  }
  return {};
}

Status open_in_browser(const std::string& url) {
  if (!url.starts_with("https://") && !url.starts_with("http://"))
    return Error{url + ": expected an http or https address"};
  return start_detached({is_macos ? "open" : "xdg-open", url});
}

void open_in_desktop_app(const std::string& file) {
  std::fflush(stdout);
  for (const std::string& app : desktop_app_paths())
    execlp(app.c_str(), desktop_app, file.c_str(), nullptr);
}

bool start_desktop_app(const std::vector<std::string>& arguments) {
  for (const std::string& app : desktop_app_paths()) {
    std::vector<std::string> words = arguments;
    words.insert(words.begin(), app);
    if (start_detached(std::move(words))) return true;
  }
  return false;
}

void sleep_ms(int duration_ms) {
#if defined(__EMSCRIPTEN__)
  js_sleep(duration_ms);
#else
  usleep(static_cast<useconds_t>(duration_ms) * 1'000);
#endif
}

bool is_terminal(std::FILE* stream) { return isatty(fileno(stream)) != 0; }

std::size_t terminal_width() {
  winsize size{};
  return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void exit_with_message(const char* text, int status) {
  [[maybe_unused]] const auto written = write(STDERR_FILENO, text, std::strlen(text));
  std::_Exit(status);
}

void handle_interrupts(void (*handler)(int signal)) {
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    // Under nohup, and in the background of a script, some signals must stay ignored.
    if (std::signal(signal, handler) == SIG_IGN) std::signal(signal, SIG_IGN);
  }
}

void end_by_signal(int signal) {
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

std::int64_t machine_memory() {
#if defined(_SC_PHYS_PAGES)
  std::int64_t bytes = std::int64_t{sysconf(_SC_PHYS_PAGES)} * sysconf(_SC_PAGESIZE);
  for (const char* limit :
       {"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"}) {
    const std::int64_t own = number_in(limit);
    if (own > 0) bytes = std::min(bytes, own);
  }
  return std::max<std::int64_t>(bytes, 0);
#else
  return 0;
#endif
}

std::int64_t resident_memory() {
  std::FILE* file = std::fopen("/proc/self/status", "rb");
  if (file == nullptr) return 0;
  long long kib = 0;
  char line[256];
  while (std::fgets(line, sizeof line, file) != nullptr &&
         std::sscanf(line, "VmRSS: %lld", &kib) != 1) {
  }
  std::fclose(file);
  return kib << 10;
}

void limit_memory([[maybe_unused]] std::int64_t bytes, [[maybe_unused]] int thread_count) {
#if defined(__linux__)
  if (has_address_sanitizer) return;  // it reserves terabytes, which count as data
  // Only data is limited, because far more of the code is mapped than used. Stacks count as data.
  rlimit stack{};
  rlimit limit{};
  if (getrlimit(RLIMIT_DATA, &limit) != 0 || getrlimit(RLIMIT_STACK, &stack) != 0) return;
  const rlim_t stacks = static_cast<rlim_t>(thread_count) *
                        (stack.rlim_cur == RLIM_INFINITY ? thread_stack_bytes : stack.rlim_cur);
  limit.rlim_cur = std::min(limit.rlim_cur, static_cast<rlim_t>(bytes) + stacks);
  setrlimit(RLIMIT_DATA, &limit);
#endif
}

std::FILE* open_file(const std::string& path, Access access) {
  if (access == Access::read) return std::fopen(path.c_str(), "rb");
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
  return file < 0 ? nullptr : fdopen(file, "r+b");
}

bool lock_file(std::FILE* file, bool waits) {
  while (flock(fileno(file), waits ? LOCK_EX : LOCK_EX | LOCK_NB) != 0) {
    if (errno == EWOULDBLOCK) return false;
    if (errno != EINTR) break;
  }
  return true;
}

bool has_path(std::FILE* file, const std::string& path) {
  struct stat own {};
  struct stat named {};
  return fstat(fileno(file), &own) == 0 && stat(path.c_str(), &named) == 0 &&
         own.st_dev == named.st_dev && own.st_ino == named.st_ino;
}

bool sync_file(std::FILE* file) {
  if (std::fflush(file) != 0) return false;
  return fsync(fileno(file)) == 0 || errno == EINVAL || errno == EROFS || errno == ENOTSUP;
}

std::error_code replace_file(const std::string& from, const std::string& to) {
  std::error_code error;
  std::filesystem::rename(from, to, error);
  return error;
}

bool is_executable(const std::string& path) { return access(path.c_str(), X_OK) == 0; }

std::shared_ptr<void> start_thread(std::function<void()>& work) {
  const auto run = [](void* function) -> void* {
    (*static_cast<std::function<void()>*>(function))();
    return nullptr;
  };
  pthread_attr_t attributes;
  if (pthread_attr_init(&attributes) != 0) return nullptr;
  pthread_t thread{};
  const bool started = pthread_attr_setstacksize(&attributes, thread_stack_bytes) == 0 &&
                       pthread_create(&thread, &attributes, run, &work) == 0;
  pthread_attr_destroy(&attributes);
  if (!started) return nullptr;
  return {&work, [thread](void*) { pthread_join(thread, nullptr); }};
}

bool has_small_main_stack() {
  rlimit limit{};
  return getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur < thread_stack_bytes / 2;
}

Result<std::unique_ptr<Connection>> start_sandbox_child(std::string_view argument) {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0)
    return system_error("socketpair", errno);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, ends[1], child_descriptor);
  // In a process group of its own, Ctrl-C reaches only the parent, which ends in good order.
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  std::string program = own_program();
  std::string word(argument);
  std::array<char*, 3> words = {program.data(), word.data(), nullptr};
  std::array<char*, 1> no_environment = {nullptr};
  pid_t process = 0;
  const int failed = posix_spawn(&process, program.c_str(), &actions, &attributes, words.data(),
                                 no_environment.data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  close(ends[1]);
  if (failed != 0) {
    close(ends[0]);
    return system_error(program.c_str(), failed);
  }
  return std::unique_ptr<Connection>(std::make_unique<Socket>(ends[0], process));
}

std::unique_ptr<Connection> connection_to_parent() {
  return std::make_unique<Socket>(child_descriptor, 0);
}

Status drop_rights() {
  close_other_descriptors();
  std::signal(SIGTERM, SIG_IGN);  // a batch engine sends it to every process of a job
  return forbid_system_calls();
}

}  // namespace netsplit::platform
