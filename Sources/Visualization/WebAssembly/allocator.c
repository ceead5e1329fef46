// The heap of a WebAssembly module.
//
// A block has a power of two of bytes, its header among them. A freed block goes to the list of its size, from where the
// next allocation of that size takes it: a run that frees what it allocates needs no more memory than its largest state,
// however long it is. Memory that was needed once is kept, for WebAssembly cannot return it to the host anyway.

#include <stddef.h>
#include <stdint.h>

enum { pageSize = 65536, alignment = 16, smallest = 5, sizes = 32 };

// Lies right before the bytes that the caller gets.
typedef struct Header {
  uint32_t size;    // the logarithm of the block's size
  uint32_t offset;  // from the block's beginning to the caller's bytes
  uint64_t unused;
} Header;

typedef struct Free {
  struct Free *next;
} Free;

extern unsigned char __heap_base;  // defined by the linker: the memory from here on is free
static uintptr_t top;              // the end of the memory that has been made into blocks
static Free *lists[sizes];
static uintptr_t inUse;

// Traps where the module may take no more memory: compiled Swift never asks whether it got any.
static void *newBlock(uint32_t size) {
  if (top == 0) top = ((uintptr_t)&__heap_base + alignment - 1) & ~(uintptr_t)(alignment - 1);
  uint64_t end = (uint64_t)top + (1ull << size);
  uint64_t memory = (uint64_t)__builtin_wasm_memory_size(0) * pageSize;
  if (end > memory) {
    uint64_t pages = (end - memory + pageSize - 1) / pageSize;
    if (pages > 65536 || __builtin_wasm_memory_grow(0, (size_t)pages) == (size_t)-1) __builtin_trap();
  }
  void *block = (void *)top;
  top = (uintptr_t)end;
  return block;
}

static void *allocate(size_t bytes, size_t align) {
  if (align < alignment) align = alignment;
  uint64_t needed = (uint64_t)bytes + sizeof(Header) + (align - alignment);
  uint32_t size = smallest;
  while ((1ull << size) < needed)
    if (++size == sizes) __builtin_trap();
  unsigned char *block = (unsigned char *)lists[size];
  if (block)
    lists[size] = lists[size]->next;
  else
    block = newBlock(size);
  uintptr_t result = ((uintptr_t)block + sizeof(Header) + align - 1) & ~(uintptr_t)(align - 1);
  Header *header = (Header *)result - 1;
  header->size = size;
  header->offset = (uint32_t)(result - (uintptr_t)block);
  inUse += (uintptr_t)1 << size;
  return (void *)result;
}

void *malloc(size_t bytes) { return allocate(bytes, alignment); }

int posix_memalign(void **result, size_t align, size_t bytes) {
  *result = allocate(bytes, align);
  return 0;
}

void free(void *bytes) {
  if (!bytes) return;
  Header *header = (Header *)bytes - 1;
  uint32_t size = header->size;
  Free *block = (Free *)((unsigned char *)bytes - header->offset);
  block->next = lists[size];
  lists[size] = block;
  inUse -= (uintptr_t)1 << size;
}

// How many bytes are allocated now.
uint32_t bytes_in_use(void) { return (uint32_t)inUse; }

// How many pages of 64 KiB the module has taken.
uint32_t pages(void) { return (uint32_t)__builtin_wasm_memory_size(0); }
