"use strict";
// Turns the short forms that users may write into the fields of a message.
const { isDate, isUint8Array } = require("node:util").types;
const { aliases, deleted, mainFields } = require("../../api/schema");
const { quoted } = require("../text");
const { timestamp, toSeconds } = require("../time");
const { contentTypeField, fieldsOf } = require("./fields");
const { KEYS, MESSAGES } = require("./forms");

/** Options of BullMQ and of schedules, and what to use instead. */
const HINTS = new Map([
  ["attempts", "use 'retries', which does not count the first attempt"],
  ["backoff", 'use retry: { backoff: "exponential", delay: "1s" }'],
  ["jobId", "use 'dedupKey' or 'idempotencyKey'"],
  ["repeat", "use the option 'schedule' of applyJob"],
  ["every", 'use schedule: "@every 5m"'],
  ["cron", 'use schedule: "0 3 * * *"'],
  ["limiter", "use the option 'rate' of applyJob"],
  ["removeOnComplete", "use the option 'retention' of applyJob"],
  ["removeOnFail", "use the option 'retention' of applyJob"],
]);

/** @param {string} path @param {string} name */
const join = (path, name) => (path ? `${path}.${name}` : name);

/** @param {string} path @param {unknown} value @param {string} wanted */
const invalid = (path, value, wanted) => new TypeError(`invalid ${path} ${quoted(value)}: use ${wanted}`);

/** @param {unknown} value */
const isObject = (value) => Object.prototype.toString.call(value) === "[object Object]";

/** @param {any} value @param {string} path @returns {Record<string, any>} */
function object(value, path) {
  if (isObject(value)) return value;
  throw invalid(path, value, "an object");
}

/** @param {number} count @param {number} perSecond */
function secondsAndNanos(count, perSecond) {
  const seconds = Math.floor(count / perSecond);
  return { seconds, nanos: (count - seconds * perSecond) * (1e9 / perSecond) };
}

/** @param {import("./forms").Form} form @param {unknown} value @param {string} path */
function parsed([parse, advice], value, path) {
  const fields = parse(value);
  if (fields) return fields;
  throw invalid(path, value, advice);
}

/**
 * Returns a copy of a message's options, with the short values among them parsed.
 * @param {string} type @param {any} value @param {string} path @returns {Record<string, any>}
 */
function optionsIn(type, value, path) {
  if (!isObject(value)) {
    if (mainFields[type]) return { [mainFields[type]]: value };
    if (MESSAGES[type]) return parsed(MESSAGES[type], value, path);
    const example = [...fieldsOf(type).byName.keys()].slice(0, 2).join(", ");
    throw invalid(path || "request", value, `an object, such as { ${example} }`);
  }
  const fields = { ...value };
  for (const key in KEYS[type]) {
    const item = fields[key];
    if (item === undefined || item === null || (key === "every" && fields.unit && /^\d+$/.test(item))) continue;
    // A step that was read from the cluster has an empty `needs` even if it runs in the listed order.
    if (key === "needs" && fields.needsNothing !== undefined) continue;
    delete fields[key];
    for (const [name, one] of Object.entries(parsed(KEYS[type][key], item, join(path, key)))) {
      if (fields[name]) throw new TypeError(`${join(path, key)} ${quoted(item)} cannot be combined with ${name}`);
      fields[name] = one;
    }
  }
  return fields;
}

/** @param {string} type @param {unknown} value @param {string} path @returns {Record<string, any>} */
function expand(type, value, path) {
  if (type === "Duration") return secondsAndNanos(Math.round(toSeconds(value, path) * 1e6), 1e6);
  if (type === "Timestamp") {
    if (isDate(value) && !Number.isNaN(value.getTime())) return secondsAndNanos(value.getTime(), 1000);
    const time = typeof value === "string" && timestamp(value);
    if (time) return time;
    throw invalid(path, value, 'a Date, or a time with an offset, such as "2027-03-28T02:30:00+01:00"');
  }
  const fields = optionsIn(type, value, path);
  const [known, short] = [fieldsOf(type).byName, aliases[type] ?? {}];
  /** @type {string[]} */
  const shortKeys = [];
  for (const [name, item] of Object.entries(fields)) {
    if (item === undefined) continue;
    if (Object.hasOwn(short, name)) {
      // A short key for a part of a message comes after the key for the whole message.
      if (item !== null) shortKeys[short[name].includes(".") ? "push" : "unshift"](name);
    } else if (Object.hasOwn(deleted[type] ?? {}, name)) {
      throw new TypeError(`the option '${join(path, name)}' was removed. ${deleted[type][name]}`);
    } else if (!known.has(name)) {
      const hint = HINTS.get(name) ?? `use one of ${[...Object.keys(short), ...known.keys()].join(", ")}`;
      throw new TypeError(`unknown option '${join(path, name)}': ${hint}`);
    } else if (isUint8Array(item)) {
      const typeField = contentTypeField(type, name);
      if (typeField) fields[typeField] ??= "application/octet-stream";
    }
  }
  for (const name of shortKeys) {
    const [outer, inner] = short[name].split(".");
    const kind = /** @type {import("./fields").Field} */ (known.get(outer)).kind;
    if (inner) fields[outer] = optionsIn(kind, fields[outer] ?? {}, join(path, outer));
    const holder = inner ? fields[outer] : fields;
    if (holder[inner ?? outer] !== undefined) {
      throw new TypeError(`${join(path, name)} and ${short[name]} are the same option: pass only one`);
    }
    holder[inner ?? outer] = fields[name];
  }
  return fields;
}

module.exports = { expand, invalid, isObject, join, object };
