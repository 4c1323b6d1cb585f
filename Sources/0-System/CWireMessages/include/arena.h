/* Written by hand: the memory that protobuf-c's structs live in during one call of the codec.

   Each thread has one arena: a block that is kept, and further blocks that are freed when the call
   ends. Single allocations are not freed. An allocation over the budget fails, and so does the
   unpacking. */
#ifndef CARILLON_ARENA_H
#define CARILLON_ARENA_H
#include <protobuf-c/protobuf-c.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* Opens this thread's arena for one call. `budget` limits the sum of its allocations. */
void carillon_arena_begin(size_t budget);
/* Closes the arena and frees all its allocations. */
void carillon_arena_end(void);
/* Aligned to 16 bytes; NULL over the budget or out of memory. */
void *carillon_arena_allocate(size_t size);
/* What is left of the budget. */
size_t carillon_arena_left(void);
/* Whether an allocation since `begin` exceeded the budget. */
int carillon_arena_is_over_budget(void);
/* For protobuf_c_message_unpack. */
ProtobufCAllocator *carillon_arena_allocator(void);

typedef enum {
  CARILLON_TEXT_GOOD = 0,
  CARILLON_TEXT_NUL = 1,
  CARILLON_TEXT_NOT_UTF8 = 2,
} carillon_text;

/* Like `carillon_text_check`, byte by byte, for text that is not plain ASCII. */
carillon_text carillon_text_check_slowly(const uint8_t *bytes, size_t count);

/* Checks that the bytes are UTF-8 (RFC 3629) without a NUL. Plain ASCII is checked here, eight
   bytes at a time. */
static inline carillon_text carillon_text_check(const uint8_t *bytes, size_t count) {
  const uint64_t high = 0x8080808080808080u, low = 0x0101010101010101u;
  size_t at = 0;
  for (; at + 8 <= count; at += 8) {
    uint64_t word;
    memcpy(&word, bytes + at, 8);
    /* Sets the high bit of every byte that is 0 or above 0x7F. A 1 after a 0 may set it too, which
       only costs the slow check. */
    if (((word | (word - low)) & high) != 0) return carillon_text_check_slowly(bytes, count);
  }
  for (; at < count; at++) {
    if ((uint8_t)(bytes[at] - 1) >= 0x7F) return carillon_text_check_slowly(bytes, count);
  }
  return CARILLON_TEXT_GOOD;
}

#endif
