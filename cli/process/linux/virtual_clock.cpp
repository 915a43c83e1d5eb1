#include "cli/process/linux/virtual_clock.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cstddef>
#include <cstring>

namespace netsplit::process {
namespace {

constexpr std::uint64_t page_bytes = 4096;
constexpr std::int64_t read_cost_ns = 1000;
constexpr Address last_read_offset = 16;
constexpr unsigned wall_clocks = 1U << CLOCK_REALTIME | 1U << CLOCK_REALTIME_COARSE |
                                 1U << CLOCK_REALTIME_ALARM | 1U << CLOCK_TAI;
static_assert(wall_clocks == 0x0921, "clock_code contains this number");

// int clock_gettime(clockid_t edi, timespec* rsi), which must agree with VirtualClock::read.
constexpr unsigned char clock_code[] = {
    0x49, 0xb8, 0,    0,    0,    0, 0, 0, 0, 0,  // mov r8, (the address of the data)
    0x49, 0x8b, 0x40, 0x10,                       // mov rax, [r8 + 16]
    0x48, 0x05, 0xe8, 0x03, 0,    0,              // add rax, 1000
    0x49, 0x3b, 0x00,                             // cmp rax, [r8]
    0x49, 0x0f, 0x4c, 0x00,                       // cmovl rax, [r8]
    0x49, 0x89, 0x40, 0x10,                       // mov [r8 + 16], rax
    0x83, 0xff, 0x1f, 0x77, 0x0e,                 // if edi is below 32
    0xb9, 0x21, 0x09, 0,    0,                    // and in wall_clocks
    0x0f, 0xa3, 0xf9, 0x73, 0x04,                 // (bt ecx, edi; jnc):
    0x49, 0x03, 0x40, 0x08,                       //   add rax, [r8 + 8]
    0x31, 0xd2,                                   // xor edx, edx
    0xb9, 0x00, 0xca, 0x9a, 0x3b,                 // mov ecx, 1000000000
    0x48, 0xf7, 0xf1,                             // div rcx
    0x48, 0x89, 0x06,                             // mov [rsi], rax
    0x48, 0x89, 0x56, 0x08,                       // mov [rsi + 8], rdx
    0x31, 0xc0, 0xc3,                             // return 0
};

// The smallest shared library that the loaders of glibc, musl and Go accept.
struct VdsoImage {
  Elf64_Ehdr header;
  Elf64_Phdr segments[2];
  Elf64_Dyn dynamic[7];
  Elf64_Sym symbols[2];
  Elf32_Word hash[6];
  Elf64_Verdef version;  // Go requires one; with index 0, glibc ignores it
  Elf64_Verdaux version_name;
  char names[28];
  unsigned char code[(sizeof clock_code + 7) / 8 * 8];
};

VdsoImage vdso_image(Address data) {
  VdsoImage image{
      {{ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
       ET_DYN,
       EM_X86_64,
       EV_CURRENT,
       0,
       offsetof(VdsoImage, segments),
       0,
       0,
       sizeof(Elf64_Ehdr),
       sizeof(Elf64_Phdr),
       2,
       sizeof(Elf64_Shdr),
       0,
       0},
      {{PT_LOAD, PF_R | PF_X, 0, 0, 0, sizeof image, sizeof image, page_bytes},
       {PT_DYNAMIC, PF_R, offsetof(VdsoImage, dynamic), offsetof(VdsoImage, dynamic),
        offsetof(VdsoImage, dynamic), sizeof image.dynamic, sizeof image.dynamic, 8}},
      {{DT_HASH, {offsetof(VdsoImage, hash)}},
       {DT_SYMTAB, {offsetof(VdsoImage, symbols)}},
       {DT_SYMENT, {sizeof(Elf64_Sym)}},
       {DT_STRTAB, {offsetof(VdsoImage, names)}},
       {DT_STRSZ, {sizeof image.names}},
       {DT_VERDEF, {offsetof(VdsoImage, version)}},
       {DT_NULL, {0}}},
      {{}, {1, ELF64_ST_INFO(STB_GLOBAL, STT_FUNC), 0, 1, offsetof(VdsoImage, code), 0}},
      {1, 2, 1, 0, 0, 0},  // one bucket, which holds symbol 1
      {VER_DEF_CURRENT, VER_FLG_BASE, 0, 1, 0, sizeof(Elf64_Verdef), 0},
      {},
      "\0__vdso_clock_gettime",
      {}};
  std::memcpy(image.code, clock_code, sizeof clock_code);
  std::memcpy(image.code + 2, &data, sizeof data);
  return image;
}

}  // namespace

bool is_wall_clock(clockid_t clock) {
  return clock >= 0 && clock < 32 && (wall_clocks >> clock & 1) != 0;
}

Address VirtualClock::install(Tracer& tracer, pid_t tid) {
  *this = {};
  const std::int64_t mapped = tracer.inject_call(
      tid, SYS_mmap,
      {0, 2 * page_bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, UINT64_MAX, 0});
  if (mapped <= 0) return 0;
  const auto code = static_cast<Address>(mapped);
  if (!store(tid, code, vdso_image(code + page_bytes))) return 0;
  if (tracer.inject_call(tid, SYS_mprotect, {code, page_bytes, PROT_READ | PROT_EXEC}) != 0)
    return 0;
  data_ = code + page_bytes;
  return code;
}

void VirtualClock::set(pid_t tid, std::int64_t floor_ns, std::int64_t wall_ns) {
  if (!is_installed() || (floor_ns == floor_ns_ && wall_ns == wall_ns_)) return;
  floor_ns_ = floor_ns;
  wall_ns_ = wall_ns;
  store(tid, data_, std::array{floor_ns, wall_ns});
}

std::int64_t VirtualClock::peek(pid_t tid) const {
  return std::max(floor_ns_, load<std::int64_t>(tid, data_ + last_read_offset));
}

std::int64_t VirtualClock::read(pid_t tid) const {
  const Address last = data_ + last_read_offset;
  const std::int64_t now_ns = std::max(floor_ns_, load<std::int64_t>(tid, last) + read_cost_ns);
  store(tid, last, now_ns);
  return now_ns;
}

std::int64_t VirtualClock::offset_of(std::uint64_t clock_id) const {
  return is_wall_clock(static_cast<clockid_t>(clock_id)) ? wall_ns_ : 0;
}

}  // namespace netsplit::process
