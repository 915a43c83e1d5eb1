// Windows 10, version 1903 and later. packaging/windows/netsplit.manifest makes UTF-8 the code page
// of the process, so the arguments, the environment and the functions that end in A all use it.
#include "core/base/platform/platform.h"

#include <fcntl.h>
#include <io.h>
#include <process.h>
#include <windows.h>
// These need windows.h.
#include <psapi.h>
#include <shellapi.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>

// Windows shells leave a pattern such as *.json to the program. This makes the C runtime expand it.
extern "C" {
int _dowildcard = -1;
}

// The version in libstdc++ destroys a thread_local object after its storage has been freed. MinGW's
// own version runs earlier, unless the thread is a pthread.
extern "C" int __mingw_cxa_thread_atexit(void (*destructor)(void*), void* object, void* module);
extern "C" int __cxa_thread_atexit(void (*destructor)(void*), void* object, void* module) noexcept {
  return __mingw_cxa_thread_atexit(destructor, object, module);
}

namespace netsplit::platform {
namespace {

constexpr const char* no_sandbox = "there is none for Windows";
constexpr DWORD share_everything = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

void (*interrupt_handler)(int) = nullptr;

// The console outlives the program, so its settings are restored at exit.
UINT code_page_before = 0;
HANDLE console_output = nullptr;
DWORD console_mode_before = 0;

HANDLE handle_of(std::FILE* file) {
  return reinterpret_cast<HANDLE>(_get_osfhandle(_fileno(file)));
}

void restore_console() {
  if (code_page_before != 0) SetConsoleOutputCP(code_page_before);
  if (console_output != nullptr) SetConsoleMode(console_output, console_mode_before);
}

// The desktop app starts without a console. It borrows its parent's only if it has an option such
// as --help, because closing that console ends the app. Redirected streams stay redirected.
void attach_to_parent_console() {
  const auto is_option = [](const char* word) { return word[0] == '-'; };
  if (std::none_of(__argv + 1, __argv + __argc, is_option)) return;
  const auto is_closed = [](std::FILE* file) { return GetFileType(handle_of(file)) == 0; };
  const bool needs_output = is_closed(stdout);
  const bool needs_errors = is_closed(stderr);
  if (!(needs_output || needs_errors) || !AttachConsole(ATTACH_PARENT_PROCESS)) return;
  if (needs_output) std::freopen("CONOUT$", "w+", stdout);
  if (needs_errors) std::freopen("CONOUT$", "w+", stderr);
}

// Windows calls this on a new thread.
BOOL WINAPI on_console_event(DWORD event) {
  if (interrupt_handler == nullptr) end_by_signal(SIGINT);
  interrupt_handler(SIGINT);
  // After any other event, returning ends the process. Until then it has about 5 s to save.
  if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) Sleep(INFINITE);
  return TRUE;
}

std::error_code move_file(const std::string& from, const std::string& to) {
  if (MoveFileExA(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING)) return {};
  return {static_cast<int>(GetLastError()), std::system_category()};
}

}  // namespace

void prepare_process() {
  attach_to_parent_console();
  for (std::FILE* stream : {stdin, stdout, stderr}) {
    if (_fileno(stream) >= 0) _setmode(_fileno(stream), _O_BINARY);
  }
  // The C runtime would write to a console byte by byte, which splits UTF-8 sequences.
  std::setvbuf(stdout, nullptr, _IOFBF, 1 << 16);
  std::setvbuf(stderr, nullptr, _IONBF, 0);
  code_page_before = GetConsoleOutputCP();
  SetConsoleOutputCP(CP_UTF8);
  for (std::FILE* stream : {stdout, stderr}) {
    if (!GetConsoleMode(handle_of(stream), &console_mode_before)) continue;
    console_output = handle_of(stream);
    SetConsoleMode(console_output, console_mode_before | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    break;  // both streams write to the same console
  }
  std::atexit(restore_console);
  SetConsoleCtrlHandler(on_console_event, TRUE);
}

std::string settings_folder() {
  const char* folder = std::getenv("APPDATA");
  return folder != nullptr && *folder != 0 ? std::string(folder) + "\\Netsplit" : "";
}

std::string system_language() {
  std::array<char, LOCALE_NAME_MAX_LENGTH> tag{};
  GetLocaleInfoA(GetUserDefaultUILanguage(), LOCALE_SNAME, tag.data(), tag.size());
  return tag.data();
}

Status open_in_browser(const std::string& url) {
  if (!url.starts_with("https://") && !url.starts_with("http://"))
    return Error{url + ": expected an http or https address"};
  const HINSTANCE result = ShellExecuteA(nullptr, "open", url.c_str(), nullptr, nullptr, SW_SHOW);
  if (reinterpret_cast<INT_PTR>(result) > 32) return Done{};  // smaller values are error codes
  return Error{"no browser can be started"};
}

void open_in_desktop_app(const std::string& file) { start_desktop_app({file}); }

bool start_desktop_app(const std::vector<std::string>& arguments) {
  // Given no folder, Windows would also look in the current one, which may hold anybody's files.
  std::array<wchar_t, 4096> own{};
  if (GetModuleFileNameW(nullptr, own.data(), own.size()) == 0) return false;
  const std::string app =
      std::filesystem::path(own.data()).replace_filename("netsplit-desktop.exe").string();
  std::string command = "netsplit-desktop";
  // Neither a path nor a share link can contain quotes.
  for (const std::string& argument : arguments) command += " \"" + argument + "\"";
  STARTUPINFOA startup{};
  startup.cb = sizeof startup;
  PROCESS_INFORMATION process{};
  if (!CreateProcessA(app.c_str(), command.data(), nullptr, nullptr, FALSE, 0, nullptr, nullptr,
                      &startup, &process))
    return false;
  CloseHandle(process.hThread);
  CloseHandle(process.hProcess);
  return true;
}

void sleep_ms(int duration_ms) { Sleep(static_cast<DWORD>(duration_ms)); }

bool is_terminal(std::FILE* stream) {
  DWORD mode = 0;
  return GetConsoleMode(handle_of(stream), &mode) && (mode & ENABLE_VIRTUAL_TERMINAL_PROCESSING);
}

std::size_t terminal_width() {
  CONSOLE_SCREEN_BUFFER_INFO console{};
  if (!GetConsoleScreenBufferInfo(handle_of(stdout), &console)) return 0;
  return static_cast<std::size_t>(console.srWindow.Right - console.srWindow.Left + 1);
}

void exit_with_message(const char* text, int status) {
  DWORD written = 0;
  WriteFile(handle_of(stderr), text, static_cast<DWORD>(std::strlen(text)), &written, nullptr);
  restore_console();
  TerminateProcess(GetCurrentProcess(), static_cast<UINT>(status));
  std::abort();
}

void handle_interrupts(void (*handler)(int signal)) { interrupt_handler = handler; }

void end_by_signal(int) { exit_with_message("", static_cast<int>(STATUS_CONTROL_C_EXIT)); }

std::int64_t machine_memory() {
  MEMORYSTATUSEX memory{};
  memory.dwLength = sizeof memory;
  return GlobalMemoryStatusEx(&memory) ? static_cast<std::int64_t>(memory.ullTotalPhys) : 0;
}

std::int64_t resident_memory() {
  PROCESS_MEMORY_COUNTERS memory{};
  if (!GetProcessMemoryInfo(GetCurrentProcess(), &memory, sizeof memory)) return 0;
  return static_cast<std::int64_t>(memory.WorkingSetSize);
}

// Each call nests another job object, and the smallest limit applies. Only committed memory counts,
// so the stacks need no allowance.
void limit_memory(std::int64_t bytes, int) {
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
  limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_PROCESS_MEMORY;
  limits.ProcessMemoryLimit = static_cast<SIZE_T>(bytes);
  const HANDLE job = CreateJobObjectA(nullptr, nullptr);
  if (SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits))
    AssignProcessToJobObject(job, GetCurrentProcess());
}

std::FILE* open_file(const std::string& path, Access access) {
  const bool changes = access == Access::change;
  const HANDLE file =
      CreateFileA(path.c_str(), GENERIC_READ | (changes ? GENERIC_WRITE : 0), share_everything,
                  nullptr, changes ? OPEN_ALWAYS : OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr);
  if (file == INVALID_HANDLE_VALUE) {
    const DWORD reason = GetLastError();
    const bool is_missing = reason == ERROR_FILE_NOT_FOUND || reason == ERROR_PATH_NOT_FOUND;
    errno = is_missing ? ENOENT : reason == ERROR_INVALID_NAME ? EINVAL : EACCES;
    return nullptr;
  }
  const int flags = _O_BINARY | (changes ? _O_RDWR : _O_RDONLY);
  return _fdopen(_open_osfhandle(reinterpret_cast<INT_PTR>(file), flags), changes ? "r+b" : "rb");
}

// A lock also blocks readers of its bytes, so it covers one byte far beyond the end of the file.
bool lock_file(std::FILE* file, bool waits) {
  OVERLAPPED place{};
  place.OffsetHigh = 1U << 30;
  const DWORD flags = LOCKFILE_EXCLUSIVE_LOCK | (waits ? 0 : LOCKFILE_FAIL_IMMEDIATELY);
  return LockFileEx(handle_of(file), flags, 0, 1, 0, &place) ||
         GetLastError() != ERROR_LOCK_VIOLATION;
}

bool has_path(std::FILE* file, const std::string& path) {
  const HANDLE other =
      CreateFileA(path.c_str(), 0, share_everything, nullptr, OPEN_EXISTING, 0, nullptr);
  if (other == INVALID_HANDLE_VALUE) return false;
  BY_HANDLE_FILE_INFORMATION own{};  // stays zero for a device such as NUL
  BY_HANDLE_FILE_INFORMATION named{};
  GetFileInformationByHandle(handle_of(file), &own);
  GetFileInformationByHandle(other, &named);
  CloseHandle(other);
  return own.nFileIndexHigh == named.nFileIndexHigh && own.nFileIndexLow == named.nFileIndexLow;
}

bool sync_file(std::FILE* file) {
  if (std::fflush(file) != 0) return false;
  return GetFileType(handle_of(file)) != FILE_TYPE_DISK || _commit(_fileno(file)) == 0;
}

// Windows can rename an open file but cannot rename over one, so an open `to` is first moved aside.
std::error_code replace_file(const std::string& from, const std::string& to) {
  std::error_code error = move_file(from, to);
  const std::string aside = to + "." + std::to_string(GetTickCount64()) + ".old";
  if (!error || move_file(to, aside)) return error;
  error = move_file(from, to);
  if (error) {
    move_file(aside, to);
  } else {
    DeleteFileA(aside.c_str());
  }
  return error;
}

bool is_executable(const std::string& path) {
  DWORD type = 0;
  return GetBinaryTypeA(path.c_str(), &type);
}

// This must not be a pthread: see __cxa_thread_atexit above.
std::shared_ptr<void> start_thread(std::function<void()>& work) {
  const auto run = [](void* function) -> unsigned {
    (*static_cast<std::function<void()>*>(function))();
    return 0;
  };
  const std::uintptr_t thread = _beginthreadex(nullptr, thread_stack_bytes, run, &work,
                                               STACK_SIZE_PARAM_IS_A_RESERVATION, nullptr);
  if (thread == 0) return nullptr;
  return {reinterpret_cast<HANDLE>(thread), [](HANDLE handle) {
            WaitForSingleObject(handle, INFINITE);
            CloseHandle(handle);
          }};
}

bool has_small_main_stack() { return false; }  // cmake/flags.cmake sets its size

Result<std::unique_ptr<Connection>> start_sandbox_child(std::string_view) {
  return Error{no_sandbox};
}

std::unique_ptr<Connection> connection_to_parent() { return nullptr; }

Status drop_rights() { return Error{no_sandbox}; }

}  // namespace netsplit::platform
