"use strict";
// All times and durations in this package are in seconds.
const timers = require("node:timers/promises");
const { quoted } = require("./text");

/** @type {Record<string, number>} */
const MICROSECONDS = { us: 1, µs: 1, ms: 1e3, s: 1e6, min: 6e7, m: 6e7, h: 36e8, d: 864e8, w: 6048e8 };
const PART = `(\\d+(?:\\.\\d+)?)(${Object.keys(MICROSECONDS).join("|")})`;
const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?:(:\d\d)(?:\.(\d{1,9}))?)?(Z|[+-]\d\d:\d\d)$/i;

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

/** Parses a duration such as "90s" or "1h30m". Returns nothing if the text is not valid. @param {string} text */
function microseconds(text) {
  if (!new RegExp(`^(?:${PART})+$`).test(text)) return undefined;
  const parts = [...text.matchAll(new RegExp(PART, "g"))];
  return parts.reduce((sum, [, number, unit]) => sum + Math.round(Number(number) * MICROSECONDS[unit]), 0);
}

/** @param {unknown} value @param {string} name */
function toSeconds(value, name) {
  let seconds = value === "0" ? 0 : value;
  if (typeof seconds === "string") seconds = (microseconds(seconds.replaceAll(" ", "")) ?? NaN) / 1e6;
  if (typeof seconds === "number" && seconds >= 0 && seconds <= Number.MAX_SAFE_INTEGER) return seconds;
  throw new RangeError(`invalid ${name} ${quoted(value)}: use seconds, or a text such as "10m" or "1h30m"`);
}

/** Parses a time with an offset. Returns nothing if the text is not valid. @param {string} text */
function timestamp(text) {
  const [, day, minute, second = ":00", fraction = "", offset] = TIME.exec(text.toUpperCase()) ?? [];
  const [wall, time] = [`${day}T${minute}${second}`, Date.parse(`${day}T${minute}${second}${offset}`)];
  // `Date` would turn February 30 into a day in March.
  if (Number.isNaN(time) || !new Date(`${wall}Z`).toISOString().startsWith(wall)) return undefined;
  return { seconds: time / 1000, nanos: Number(fraction.padEnd(6, "0").slice(0, 6)) * 1000 };
}

module.exports = { now, milliseconds, sleep, backoff, microseconds, timestamp, toSeconds };
