// Whole runs, for a host that makes one call only, such as the toolchain's wasmkit.

#include <stdbool.h>
#include <stdint.h>

bool boot(uint64_t seed, int32_t servers);
int64_t run(int32_t milliseconds);
uint64_t digest(void);
uint32_t pages(void);

// The hash of a run, or 0 if there cannot be this many servers.
uint64_t play(uint64_t seed, int32_t servers, int32_t milliseconds) {
  if (!boot(seed, servers)) return 0;
  run(milliseconds);
  return digest();
}

// How many pages of memory the module has after a run.
uint32_t pages_after(uint64_t seed, int32_t servers, int32_t milliseconds) {
  play(seed, servers, milliseconds);
  return pages();
}
