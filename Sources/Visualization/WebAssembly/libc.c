// What compiled Swift expects of a C library, as far as a run needs it. The heap is in allocator.c.

#include <stddef.h>
#include <stdint.h>

void *memmove(void *to, const void *from, size_t count) { return __builtin_memmove(to, from, count); }
void *memcpy(void *to, const void *from, size_t count) { return __builtin_memmove(to, from, count); }
void *memset(void *to, int byte, size_t count) { return __builtin_memset(to, byte, count); }

int memcmp(const void *left, const void *right, size_t count) {
  const unsigned char *a = left, *b = right;
  for (size_t i = 0; i < count; i++)
    if (a[i] != b[i]) return a[i] < b[i] ? -1 : 1;
  return 0;
}

// The seed of hashed collections. It is the same in every run: nothing here depends on their order, and if something
// did, a run could still be repeated.
void arc4random_buf(void *bytes, size_t count) { memset(bytes, 0x5A, count); }

// A module has no output. What a failing precondition prints is lost; the trap itself is not.
int putchar(int character) { return character; }

uintptr_t __stack_chk_guard = 0x7A31C5E9;
void __stack_chk_fail(void) { __builtin_trap(); }

// The product of two 128-bit numbers, for which WebAssembly has no instruction. `Duration` is such a number.
__int128 __multi3(__int128 left, __int128 right) {
  const uint64_t mask = 0xFFFFFFFF;
  uint64_t a = (uint64_t)left, b = (uint64_t)right;
  uint64_t low = (a & mask) * (b & mask), high = (a >> 32) * (b >> 32);
  uint64_t left32 = (a >> 32) * (b & mask), right32 = (a & mask) * (b >> 32);
  uint64_t carry = ((low >> 32) + (left32 & mask) + (right32 & mask)) >> 32;
  high += (left32 >> 32) + (right32 >> 32) + carry;
  high += a * (uint64_t)((unsigned __int128)right >> 64) + b * (uint64_t)((unsigned __int128)left >> 64);
  return (__int128)(((unsigned __int128)high << 64) | (a * b));
}
