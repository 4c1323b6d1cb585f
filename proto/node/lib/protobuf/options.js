"use strict";
// Turns the short forms that users may write into the fields of a message.
const { isDate, isUint8Array } = require("node:util").types;
const { aliases, mainFields } = require("../../api/schema");
const { quoted } = require("../text");
const { toSeconds } = require("../time");
const { contentTypeField, fieldsOf } = require("./fields");

/** Options of BullMQ, and what to use instead. */
const HINTS = new Map([
  ["attempts", "use 'retries', which does not count the first attempt"],
  ["backoff", 'use retry: { backoff: "EXPONENTIAL", delay: "1s" }'],
  ["jobId", "use 'dedupKey' or 'idempotencyKey'"],
  ["repeat", "use the option 'schedule' of applyJob"],
  ["limiter", "use the option 'rate' of applyJob"],
  ["removeOnComplete", "use the option 'retention' of applyJob"],
  ["removeOnFail", "use the option 'retention' of applyJob"],
]);

/** @param {string} path @param {string} name */
const join = (path, name) => (path ? `${path}.${name}` : name);

/** @param {string} path @param {unknown} value @param {string} wanted */
const invalid = (path, value, wanted) => new TypeError(`invalid ${path} ${quoted(value)}: use ${wanted}`);

/** @param {any} value @param {string} path @returns {Record<string, any>} */
function object(value, path) {
  if (Object.prototype.toString.call(value) === "[object Object]") return value;
  throw invalid(path || "request", value, "an object");
}

/** @param {number} count @param {number} perSecond */
function secondsAndNanos(count, perSecond) {
  const seconds = Math.floor(count / perSecond);
  return { seconds, nanos: (count - seconds * perSecond) * (1e9 / perSecond) };
}

/** @param {string} type @param {unknown} value @param {string} path @returns {Record<string, any>} */
function expand(type, value, path) {
  if (type === "Duration") return secondsAndNanos(Math.round(toSeconds(value, path) * 1e6), 1e6);
  if (type === "Timestamp") {
    if (!isDate(value) || Number.isNaN(value.getTime())) throw invalid(path, value, "a Date");
    return secondsAndNanos(value.getTime(), 1000);
  }
  if (mainFields[type] && typeof value !== "object") return { [mainFields[type]]: value };
  const fields = { ...object(value, path) };
  const [known, short] = [fieldsOf(type).byName, aliases[type] ?? {}];
  for (const [name, item] of Object.entries(fields)) {
    if (item === undefined) continue;
    if (Object.hasOwn(short, name)) {
      const [outer, inner] = short[name].split(".");
      if ((inner ? fields[outer]?.[inner] : fields[outer]) !== undefined) {
        throw new TypeError(`${join(path, name)} and ${short[name]} are the same option: pass only one`);
      }
      fields[outer] = inner ? { ...object(fields[outer] ?? {}, outer), [inner]: item } : item;
    } else if (!known.has(name)) {
      const hint = HINTS.get(name) ?? `use one of ${[...Object.keys(short), ...known.keys()].join(", ")}`;
      throw new TypeError(`unknown option '${join(path, name)}': ${hint}`);
    } else if (isUint8Array(item)) {
      const typeField = contentTypeField(type, name);
      if (typeField) fields[typeField] ??= "application/octet-stream";
    }
  }
  return fields;
}

module.exports = { expand, invalid, join, object };
