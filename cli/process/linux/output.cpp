// What a program writes. A short write to descriptor 1 or 2 goes into the pipe without a stop, and
// the tracer collects it later. All other output is copied from the program's memory.
//
// The program cannot tell when the tracer empties a pipe, so that moment may depend on real time.
// This requires that the descriptors block and are still the node's own pipes. A process that
// changes either fact stops at every write from then on.
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <bit>
#include <cerrno>

#include "cli/process/linux/proc_files.h"
#include "cli/process/linux/system_call_filter.h"
#include "cli/process/linux/traced_node.h"

namespace netsplit::process {
namespace {

// Only busy pipes are enlarged, because the kernel limits the total size of a user's pipes.
constexpr std::size_t busy_pipe_bytes = 16 << 10;

void enlarge(const Descriptor& pipe) {
  constexpr int pipe_bytes = 1 << 20;  // the default limit without privileges
  if (::fcntl(pipe.get(), F_GETPIPE_SZ) < pipe_bytes) ::fcntl(pipe.get(), F_SETPIPE_SZ, pipe_bytes);
}

}  // namespace

// Returns nothing, and ends the node, if the stream cannot take that many more bytes.
std::string* TracedNode::stream_with_room(FileKind kind, std::uint64_t size) {
  std::string& text = kind == FileKind::output ? output_.out : output_.err;
  if (size <= maelstrom::output_bytes_max - text.size()) return &text;
  fail("wrote more than " + std::to_string(maelstrom::output_bytes_max >> 20) +
           " MiB to standard " + (kind == FileKind::output ? "output" : "error") +
           " without waiting for input or a timer",
       true);
  return nullptr;
}

void TracedNode::collect_output() {
  for (const FileKind kind : {FileKind::output, FileKind::error}) {
    const Descriptor& pipe = kind == FileKind::output ? child_.out : child_.err;
    char buffer[busy_pipe_bytes];
    for (;;) {
      const ssize_t count = ::read(pipe.get(), buffer, sizeof buffer);
      if (count <= 0) break;
      const auto size = static_cast<std::size_t>(count);
      std::string* const text = stream_with_room(kind, size);
      if (text == nullptr) return;
      text->append(buffer, size);
      if (size < sizeof buffer) break;
      enlarge(pipe);
    }
  }
}

// Adds a filter to the thread's process, and makes the thread repeat its call.
void TracedNode::stop_at_every_write(Thread& thread) {
  Process& process = *thread.process;
  if (std::exchange(process.stops_at_every_write, true)) return;
  const Filter filter = every_write_filter();
  const Address code = process.clock.scratch() + sizeof(sock_fprog);
  write_memory(thread.tid, code, filter.data(), filter.size() * sizeof(sock_filter));
  store(thread.tid, process.clock.scratch(),
        sock_fprog{static_cast<std::uint16_t>(filter.size()), std::bit_cast<sock_filter*>(code)});
  Registers call = thread.call;
  call.orig_rax = SYS_seccomp;
  call.rdi = SECCOMP_SET_MODE_FILTER;
  call.rsi = SECCOMP_FILTER_FLAG_TSYNC;
  call.rdx = process.clock.scratch();
  if (try_call(thread, call) != 0)
    return give_up("redirects its output in a way that virtual time cannot follow");
  restart(thread);
}

void TracedNode::on_file_flags(Thread& thread) {
  const FileKind kind = file_of(thread, static_cast<int>(thread.call.rdi)).kind;
  if (kind == FileKind::output || kind == FileKind::error) stop_at_every_write(thread);
}

// A write to a full pipe would block for ever, because the reader cannot run meanwhile.
void TracedNode::make_room_for_write(const Thread& thread) {
  for (const Buffer& buffer : buffers_of(thread.tid, thread.call)) stream_bytes_ += buffer.size;
  if (stream_bytes_ < busy_pipe_bytes) return;
  const std::string path = descriptor_path(thread.tid, static_cast<int>(thread.call.rdi));
  struct stat file {};
  if (::stat(path.c_str(), &file) != 0 || !S_ISFIFO(file.st_mode)) return;
  enlarge(Descriptor(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC)));
}

void TracedNode::on_write(Thread& thread) {
  const FileKind kind = file_of(thread, static_cast<int>(thread.call.rdi)).kind;
  if (kind == FileKind::udp) return give_up("sends a datagram over the network (UDP)");
  if (kind == FileKind::stream) ++changes_;
  if (thread.call.orig_rax != SYS_write && thread.call.orig_rax != SYS_writev) return;
  if (kind == FileKind::stream) make_room_for_write(thread);
  if (kind != FileKind::output && kind != FileKind::error) return;
  collect_output();
  std::int64_t written = 0;
  for (const Buffer& buffer : buffers_of(thread.tid, thread.call)) {
    std::string* const text = stream_with_room(kind, buffer.size);
    if (text == nullptr) return;
    const std::size_t before = text->size();
    text->resize(before + buffer.size);
    if (!read_memory(thread.tid, buffer.address, text->data() + before, buffer.size)) {
      text->resize(before - static_cast<std::size_t>(written));
      return finish(thread, -EFAULT);
    }
    written += static_cast<std::int64_t>(buffer.size);
  }
  finish(thread, written);
}

}  // namespace netsplit::process
