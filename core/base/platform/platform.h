// What the native programs need from the operating system beyond the C++ library. CMake compiles
// either posix.cpp, which also serves WebAssembly under Node, or windows.cpp. All text is UTF-8.
#pragma once

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "core/base/result.h"

namespace netsplit::platform {

// Each `main` calls this first. It makes the standard streams carry UTF-8 bytes unchanged.
void prepare_process();

// The folder for the user's settings, which may not exist yet. Empty if it is unknown.
std::string settings_folder();

// The user's language as a tag such as "de-DE" or "de_DE.UTF-8". Empty if it is unknown.
std::string system_language();

// Errors: the URL is neither http nor https, or no browser can be started.
Status open_in_browser(const std::string& url);

// Opens the file in the desktop app, which is looked for beside this program and, on POSIX, on the
// PATH. The app may replace this process. Does nothing if there is no app or no display.
void open_in_desktop_app(const std::string& file);

// Starts the same app beside this process. False if there is no app or no display.
bool start_desktop_app(const std::vector<std::string>& arguments);

void sleep_ms(int duration_ms);

// Whether the stream is a terminal that understands ANSI escape sequences.
bool is_terminal(std::FILE* stream);

// The width of the terminal on standard output; 0 if it is unknown.
std::size_t terminal_width();

// Writes to standard error without allocating, and exits at once.
[[noreturn]] void exit_with_message(const char* text, int status);

// Calls the handler for Ctrl-C, a closed terminal and a request to terminate. The handler must be
// async-signal-safe, and may run on any thread.
void handle_interrupts(void (*handler)(int signal));

// Ends the program as the signal would have, at the latest when the running handler returns.
void end_by_signal(int signal);

// Bytes of memory in the machine or the container; 0 if it is unknown.
std::int64_t machine_memory();

// Bytes of memory that the program occupies now; 0 if it is unknown.
std::int64_t resident_memory();

// Makes allocations fail beyond `bytes` and the threads' stacks, where the system can. A later call
// cannot raise the limit.
void limit_memory(std::int64_t bytes, int thread_count);

// Opens a file that can be renamed, replaced or removed while it is open. Access::change reads and
// writes, and creates a missing file. Errors: null, with the reason in errno.
enum class Access { read, change };
std::FILE* open_file(const std::string& path, Access access);

// Takes an advisory lock until the file is closed. False if another process holds the lock and
// `waits` is false. A file system without locks grants every request.
bool lock_file(std::FILE* file, bool waits);

// Whether the path still names the open file.
bool has_path(std::FILE* file, const std::string& path);

// Flushes the file to the disk. A pipe or a device is only flushed. False if that fails.
bool sync_file(std::FILE* file);

// Renames `from` over `to`. Either may be open through open_file.
std::error_code replace_file(const std::string& from, const std::string& to);

bool is_executable(const std::string& path);

// The stack of every thread that start_thread starts. The interpreter lets a script use 1 MiB, but
// the default is 512 KiB on macOS and 128 KiB with musl.
inline constexpr std::size_t thread_stack_bytes = std::size_t{8} << 20;

// Destroying the result waits for the thread, and `work` must live that long. Null if the system
// refuses to start a thread, as WebAssembly always does.
std::shared_ptr<void> start_thread(std::function<void()>& work);

// Whether the main thread has less than half of thread_stack_bytes.
bool has_small_main_stack();

// One end of the byte stream between the program and its sandbox. Both calls block, and return
// false when the other end is gone.
class Connection {
 public:
  Connection() = default;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;
  virtual ~Connection() = default;
  virtual bool send(std::string_view bytes) = 0;
  virtual bool receive_more(std::string& bytes) = 0;
};

// Starts this program again, with one argument and no environment. Destroying the connection ends
// the child. Errors: why there can be no such child.
Result<std::unique_ptr<Connection>> start_sandbox_child(std::string_view argument);

// The child's end. Null on a system that starts no such child.
std::unique_ptr<Connection> connection_to_parent();

// Closes every other descriptor and irrevocably forbids all system calls but those for memory and
// for the connection. Errors: why this system cannot do so.
Status drop_rights();

}  // namespace netsplit::platform
