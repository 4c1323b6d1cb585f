"use strict";
// Parses the short values that clusterctl and job files also accept, such as "10/m" for a rate.
const { microseconds } = require("../time");

/** A parser, which returns nothing for an invalid value, and the advice for such a value. */
/** @typedef {[(value: any) => Record<string, unknown> | undefined | null | false, string]} Form */

/** @type {Record<string, string>} */
const CALENDAR_UNITS = { d: "DAY", w: "WEEK", mo: "MONTH", y: "YEAR" };

/** @param {RegExp} pattern @param {unknown} value */
const match = (pattern, value) => (typeof value === "string" ? pattern.exec(value) : null);

/** @param {string} text */
const commaSeparated = (text) => text.split(/, */);

/** @param {unknown} value */
function rate(value) {
  const found = match(/^0*([1-9]\d*)\/([^.].*)$/, value);
  const period = found && microseconds(found[2].replace(/^(?=\D)/, "1"));
  return found && period ? { permits: found[1], period: period / 1e6 } : undefined;
}

/** Days and longer units follow the calendar, so they cannot be combined with hours. @param {any} value */
function interval(value) {
  const found = match(/^0*([1-9]\d*)(d|w|mo|y)$/, value);
  if (found) return { every: Number(found[1]), unit: CALENDAR_UNITS[found[2]] };
  const seconds = match(/^[^dw]+$/, value) ? (microseconds(value) ?? 0) / 1e6 : value;
  return Number.isInteger(seconds) && seconds >= 1 && { every: seconds, unit: "SECOND" };
}

/** @param {unknown} value */
const recipients = (value) =>
  typeof value === "string" ? { to: commaSeparated(value) } : Array.isArray(value) && { to: value };

/** @param {unknown} value */
function target(value) {
  if (match(/^(all|one)$/i, value)) return { mode: value };
  return !Array.isArray(value) && /^0*[1-9]\d*$/.test(String(value)) && { mode: "COUNT", count: value };
}

/** @param {unknown} value */
function secret(value) {
  const found = match(/^([^=]+)(?:=(?:fd:(\d+)|file:(.+)|env:(.+)|([^:]+)))?$/, value);
  return found && { name: found[1], descriptor: found[2], file: found[3], environment: found[4] ?? found[5] };
}

/** @param {unknown} value */
function pool(value) {
  const found = match(/^([^=]+)(?:=0*([1-9]\d*))?$/, value);
  return found && { pool: found[1], units: found[2] };
}

/** @param {unknown} value */
function indexedLabel(value) {
  const found = match(/^([^=]+)(?:=(\/.*))?$/, value);
  return found && { key: found[1], pointer: found[2] };
}

/** The messages that a single value can stand for. @type {Record<string, Form>} */
const MESSAGES = {
  IndexedLabel: [indexedLabel, 'a key such as "customer" or "customer=/order/customer"'],
  Interval: [interval, 'whole seconds, or an interval such as "90s", "1h30m", "1d" or "1mo"'],
  NotifyPolicy: [recipients, 'a recipient such as "ops@example.org", or a list of them'],
  PoolClaim: [pool, 'a pool such as "database" or "database=2"'],
  RateLimit: [rate, 'a count and a period, such as "10/s" or "100/5m"'],
  SecretReference: [secret, 'a secret such as "smtp", "smtp=VARIABLE" or "smtp=file:VARIABLE"'],
  Target: [target, '"all", "one", or a number of hosts such as 3'],
};

/** @param {unknown} text */
const areHosts = (text) =>
  typeof text === "string" && commaSeparated(text.replace(/^ +/, "")).every((one) => /^[\p{L}\p{N}_.-]+$/u.test(one));

/**
 * Requires all the given hosts, labels and selectors. Several values of one label are alternatives.
 * @param {any} value
 */
function selector(value) {
  const texts = [value].flat();
  if (!texts.every((one) => typeof one === "string" && one.trim() && !one.endsWith("="))) return "";
  /** @type {Map<string | number, string[]>} */
  const groups = new Map();
  for (const text of texts) {
    for (const term of areHosts(text) ? commaSeparated(text.trim()).map((name) => `host=${name}`) : [text]) {
      const label = match(/^([\p{L}\p{N}_./-]+)=([^\s"'\\(),=]+)$/u, term);
      if (label) groups.set(label[1], [...(groups.get(label[1]) ?? []), `${label[1]} = "${label[2]}"`]);
      else groups.set(groups.size, [term]);
    }
  }
  const parts = [...groups].map(([key, terms]) => {
    const needsBrackets = groups.size > 1 && (typeof key === "number" || terms.length > 1);
    return needsBrackets ? `(${terms.join(" OR ")})` : terms.join(" OR ");
  });
  return parts.join(" AND ");
}

/** @param {unknown} value */
const needs = (value) => (Array.isArray(value) && value.length === 0 ? { needsNothing: true } : { needs: value });

/** @param {unknown} value */
function undoes(value) {
  if (value === "all") return { undoesAll: true };
  return value === "none" ? { undoesNothing: true } : { undoes: value };
}

/** @param {unknown} value */
function wave(value) {
  const found = match(/^0*([1-9]\d?|100)%$/, value);
  return found ? { wavePercent: found[1] } : /^\d+$/.test(String(value)) && { wave: value };
}

/** @param {unknown} value */
const cpuMilliseconds = (value) => ({
  cpuMilliseconds: typeof value === "number" || match(/^\d+$/, value) ? `${value}ms` : value,
});

/** @type {Form} */
const ON = [
  (value) => selector(value) !== "" && { on: selector(value) },
  'a host such as "db1", or a label such as "rack=b4"',
];

/**
 * The keys that have a syntax of their own. Their parsers return fields of the same message.
 * @type {Record<string, Record<string, Form>>}
 */
const KEYS = {
  EnqueueRequest: { on: ON },
  FlowStep: {
    needs: [needs, ""],
    on: [(value) => ({ on: areHosts(value) ? selector(value) : value }), ""],
    undoes: [undoes, ""],
  },
  Interval: { every: MESSAGES.Interval },
  Job: { on: ON },
  ResourceLimits: { cpuMilliseconds: [cpuMilliseconds, ""] },
  Target: { wave: [wave, 'a number of hosts, or a percentage such as "25%"'] },
};

/** Returns the bytes of a size such as "512MiB", or nothing if it is invalid. @param {string} text */
function size(text) {
  const found = match(/^(\d+)(?:b|([kmgt])(?:ib)?)?$/, text.replaceAll(" ", "").toLowerCase());
  return found ? BigInt(found[1]) << BigInt(10 * " kmgt".indexOf(found[2] ?? " ")) : undefined;
}

module.exports = { KEYS, MESSAGES, size };
