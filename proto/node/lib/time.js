"use strict";
// All times and durations in this package are in seconds.
const timers = require("node:timers/promises");
const { quoted } = require("./text");

/** @type {Record<string, number>} */
const UNITS = { ms: 0.001, s: 1, m: 60, h: 3600, d: 86_400 };

const now = () => performance.now() / 1000;

/** Converts seconds for a timer, which would fire at once if it overflowed. @param {number} seconds */
const milliseconds = (seconds) => Math.max(1, Math.min(Math.ceil(seconds * 1000), 2 ** 31 - 1));

/**
 * Returns early, and without an error, if the signal is aborted.
 * @param {number} seconds
 * @param {{ signal?: AbortSignal, ref?: boolean }} [options]
 */
const sleep = (seconds, options) => timers.setTimeout(milliseconds(seconds), undefined, options).catch(() => {});

/** Returns the pause after a number of failures in a row. @param {number} failures */
const backoff = (failures) => Math.min(0.02 * 1.6 ** failures, 1) * (0.5 + Math.random() / 2);

/** @param {unknown} value @param {string} name */
function toSeconds(value, name) {
  if (typeof value === "number" && value >= 0 && value <= Number.MAX_SAFE_INTEGER) return value;
  const found = typeof value === "string" && /^(\d+(?:\.\d+)?)(ms|[smhd])$/.exec(value);
  if (found) return Number(found[1]) * UNITS[found[2]];
  throw new RangeError(`invalid ${name} ${quoted(value)}: use seconds, or a number and a unit, such as "10m"`);
}

module.exports = { now, milliseconds, sleep, backoff, toSeconds };
