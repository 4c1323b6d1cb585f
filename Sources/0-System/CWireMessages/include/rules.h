/* The options of carillon.v1 that say what each machine version supports, as tables. */
#ifndef CARILLON_RULES_H
#define CARILLON_RULES_H
#include <stddef.h>
#include <stdint.h>

/* In place of a machine version: the option `not_stored`; and a number that the build does not know. */
enum { CARILLON_SINCE_NONE = 0xFFFF, CARILLON_SINCE_UNKNOWN = 0xFFFE };

/* How a field is read, and when it counts as set. */
enum {
  /* Wherever it occurs. */
  CARILLON_FIELD_PRESENT = 0,
  /* Unless it is zero; a packed list, unless it is empty. */
  CARILLON_FIELD_NUMBER = 1,
  /* Unless it is empty. */
  CARILLON_FIELD_TEXT = 2,
  CARILLON_FIELD_ENUM = 3,
  CARILLON_FIELD_MESSAGE = 4,
};

enum {
  CARILLON_FIELD_REPEATED = 1,
  /* Zero is a value of its own: a member of a oneof. */
  CARILLON_FIELD_EXPLICIT = 2,
  CARILLON_FIELD_WORDING = 4,
  CARILLON_FIELD_OUTPUT_ONLY = 8,
  CARILLON_FIELD_MAP = 16,
};

typedef struct {
  /* 0 if every machine version acts on the field. */
  uint16_t since;
  /* The place of its message or enum. */
  uint16_t type;
  uint8_t kind;
  uint8_t flags;
  /* Members of one oneof have the same number here; 0 is none. */
  uint8_t oneof;
  /* The last machine version that acts on a deleted field; 0 for other fields. */
  uint8_t until;
} carillon_field_rule;

typedef struct {
  /* The place of field 0 in `carillon_field_rules`, and how many numbers follow. */
  uint16_t first;
  uint16_t count;
  /* The newest `since` of all fields within, at any depth; CARILLON_SINCE_NONE where one is `not_stored`
     or `wording`. */
  uint16_t newest;
  /* Numbers of an update's mask and of the resource that it applies to; 0 where there is none. */
  uint8_t mask;
  uint8_t resource;
} carillon_message_rule;

typedef struct {
  /* The place of value 0 in `carillon_value_rules`, and how many numbers follow. */
  uint16_t first;
  uint16_t count;
} carillon_enum_rule;

extern const carillon_field_rule carillon_field_rules[];
extern const char *const carillon_field_names[];
extern const carillon_message_rule carillon_message_rules[];
extern const uint16_t carillon_value_rules[];
extern const char *const carillon_value_names[];
extern const carillon_enum_rule carillon_enum_rules[];
extern const char *const carillon_field_replacements[];

static inline carillon_message_rule carillon_rule_of_message(uint16_t message) {
  return carillon_message_rules[message];
}

static inline carillon_field_rule carillon_rule_of_field(uint16_t message, uint64_t number) {
  const carillon_message_rule *rule = &carillon_message_rules[message];
  if (number >= rule->count) return (carillon_field_rule){.since = CARILLON_SINCE_UNKNOWN};
  return carillon_field_rules[rule->first + number];
}

/* NULL where there is no such field. */
static inline const char *carillon_name_of_field(uint16_t message, uint64_t number) {
  const carillon_message_rule *rule = &carillon_message_rules[message];
  return number < rule->count ? carillon_field_names[rule->first + number] : NULL;
}

static inline uint16_t carillon_since_of_value(uint16_t type, uint64_t value) {
  const carillon_enum_rule *rule = &carillon_enum_rules[type];
  return value < rule->count ? carillon_value_rules[rule->first + value] : CARILLON_SINCE_UNKNOWN;
}

/* NULL where there is no such value. */
static inline const char *carillon_name_of_value(uint16_t type, uint64_t value) {
  const carillon_enum_rule *rule = &carillon_enum_rules[type];
  return value < rule->count ? carillon_value_names[rule->first + value] : NULL;
}

/* What to use instead of a deleted field; NULL for other fields. */
static inline const char *carillon_replacement_of_field(uint16_t message, uint64_t number) {
  const carillon_message_rule *rule = &carillon_message_rules[message];
  return number < rule->count ? carillon_field_replacements[rule->first + number] : NULL;
}

#endif
