"use strict";
// Merges what code declares about a job, a schedule or a consumer with what operators have set in the cluster.
// A label lists the fields that the code set, in the same format as in the Python library. The next call can
// therefore tell an option that has left the code, which it resets, from one that an operator has added, which
// it keeps.
/** @import * as api from "../api" */
const querystring = require("node:querystring");
const { decode } = require("./protobuf/decode");
const { encode } = require("./protobuf/encode");
const { fieldsOf } = require("./protobuf/fields");
const { invalid } = require("./protobuf/options");
const { snakeCase } = require("./text");

/** @typedef {"Job" | "Schedule" | "Consumer"} Type */
/** @typedef {{ labels: Record<string, string> }} Labelled */

/** The messages whose fields are independent options. Any other message is a single option. */
const GROUPS = `RetryPolicy Timeouts Concurrency ResourceLimits LogPolicy Retention NotifyPolicy
  EventFilter`.split(/\s+/);
/** Neither recorded nor copied from the cluster, which itself keeps a job disabled if an operator has disabled it. */
const NOT_KEPT = {
  Job: ["name", "enabled", "handler", "command", "steps", "edition"],
  Schedule: ["name", "job", "enabled"],
  Consumer: ["name", "filter", "filter.names", "start_offset", "start_time"],
};
/** A schedule has only one of these. */
const TIMINGS = ["cron", "interval", "at_time"];
const MAX_LABELS = 64;

/** @param {number} index */
const labelName = (index) => (index === 0 ? "set-by-code" : `set-by-code-${index + 1}`);

/** Converts options to a message in which JSON and times stay bytes. @param {Type} type @param {unknown} options */
const exact = (type, options) => decode(type, encode(type, options), "exact");

/**
 * Builds a job in the form in which the cluster returns it. The handler defaults to the job's name.
 * @param {string} name @param {api.JobInput} options @returns {api.Job}
 */
function definition(name, options) {
  const { edition } = options;
  if (String(edition ?? 2027) !== "2027") throw invalid("edition", edition, "2027, or omit the option");
  const job = exact("Job", { ...options, name });
  if (!job.command && job.steps.length === 0) job.handler ||= job.name;
  return job.schedule === "@reboot" ? { ...job, schedule: "", atBoot: true } : job;
}

/** Returns the fields that do not have their default. @param {string} type @param {any} message */
const setFields = (type, message) =>
  [...fieldsOf(type).byName.values()].filter(({ name }) => encode(type, { [name]: message[name] }).length > 0);

/** Returns the options by their paths in the label. @param {Type} type @param {any} message */
function optionsOf(type, message) {
  /** @type {Map<string, { name: string, key?: string, value: unknown }>} */
  const options = new Map();
  for (const { name, kind } of setFields(type, message)) {
    const value = message[name];
    const members = GROUPS.includes(kind) ? setFields(kind, value).map((field) => field.name) : [];
    const keys = kind === "map" ? Object.keys(value) : members;
    if (keys.length === 0) options.set(snakeCase(name), { name, value });
    for (const key of keys) {
      options.set(`${snakeCase(name)}.${kind === "map" ? key : snakeCase(key)}`, { name, key, value: value[key] });
    }
  }
  return options;
}

/** @param {Labelled} message */
const hasRecord = ({ labels }) => labelName(0) in labels;

/** Returns the paths in the record, and the other labels. @param {Labelled} message */
function readRecord(message) {
  const labels = { ...message.labels };
  let record = "";
  for (let index = 0; labelName(index) in labels; index += 1) {
    record += labels[labelName(index)];
    delete labels[labelName(index)];
  }
  return { paths: record.split(",").map((path) => querystring.unescape(path)), labels };
}

/** @template {Labelled} T @param {T} message @returns {T} */
const withoutRecord = (message) => ({ ...message, labels: readRecord(message).labels });

/** The values that the cluster fills in, which must not become explicit settings. */
const DEFAULTS = {
  Job: (/** @type {api.Job} */ { handler }) => ({
    ...{ queue: "default", priority: 5, "retry.retries": handler ? 3 : 0 },
    ...(handler && { "timeouts.attempt": 300 }),
  }),
  Schedule: () => ({}),
  Consumer: (/** @type {api.Consumer} */ { job, backoff }) => ({
    ...{ mode: "KEYED", max_in_flight: 1000, max_deliveries: job ? 1 : 10, acknowledge_timeout: 30 },
    ...{ "backoff.backoff": "EXPONENTIAL", "backoff.delay": 1 },
    "backoff.max_delay": Math.max(300, backoff?.delay ?? 0),
  }),
};

/** Returns the options that code has not set. @param {Type} type @param {any} found */
function addedByOperators(type, found) {
  const options = optionsOf(type, withoutRecord(found));
  for (const [path, value] of Object.entries(DEFAULTS[type](found))) {
    if (options.get(path)?.value === value) options.delete(path);
  }
  for (const path of [...readRecord(found).paths, ...NOT_KEPT[type]]) options.delete(path);
  return options;
}

/**
 * Returns `wanted` with its record, and with the options of `found` that code has not set.
 * @param {Type} type @param {any} wanted @param {any} found @param {(text: string) => void} warn
 * @returns {Record<string, any>}
 */
function merged(type, wanted, found, warn) {
  const declared = optionsOf(type, wanted);
  const kept = found ? addedByOperators(type, found) : new Map();
  if (TIMINGS.some((path) => declared.has(path))) for (const path of TIMINGS) kept.delete(path);
  // Without a content type, a payload that is already encoded would count as binary.
  /** @type {Record<string, any>} */
  const result = { labels: {}, ...(type === "Schedule" && { contentType: "" }) };
  for (const [, { name, key, value }] of [...kept, ...declared]) {
    result[name] = key === undefined ? value : { ...result[name], [key]: value };
  }
  const paths = [...declared.keys()].filter((path) => !NOT_KEPT[type].includes(path));
  const record = paths.map(encodeURIComponent).sort().join() || "name";
  record.match(/.{1,256}/g)?.forEach((part, index) => (result.labels[labelName(index)] = part));
  if (Object.keys(result.labels).length <= MAX_LABELS) return result;
  if (!found) return wanted;
  warn(`'${wanted.name}' has too many labels to record which options the code sets, so all its options are replaced`);
  return merged(type, wanted, undefined, warn);
}

/**
 * Returns the declared schedules of `job`, followed by those that operators have added.
 * @param {api.Schedule[]} wanted @param {api.Schedule[]} found @param {api.Job | undefined} job
 * @param {(text: string) => void} warn
 * @returns {api.ScheduleInput[]}
 */
function mergedSchedules(wanted, found, job, warn) {
  const others = new Map(found.map((one) => [one.name, one]));
  const declared = wanted.map((one) => merged("Schedule", one, others.get(one.name), warn));
  for (const { name } of wanted) others.delete(name);
  if (job && readRecord(job).paths.includes("schedule")) others.delete("default"); // `applyJob` created it.
  return [...declared, ...[...others.values()].filter((one) => !hasRecord(one))];
}

/** Returns the settings of a consumer that the code does not set. @param {api.Consumer} wanted @param {any} found */
function keptSettings(wanted, found) {
  const [declared, fields] = [optionsOf("Consumer", wanted), fieldsOf("Consumer").byName];
  // The later fields only report the consumer's state.
  const isSetting = (/** @type {string} */ name) =>
    name === "labels" || (Number(fields.get(name)?.number) <= 15 && !["id", "version", "pause"].includes(name));
  const kept = [...addedByOperators("Consumer", found)];
  return kept.filter(([path, { name }]) => isSetting(name) && !declared.has(path)).map(([path]) => path).sort();
}

module.exports = {
  definition,
  exact,
  hasRecord,
  keptSettings,
  merged,
  mergedSchedules,
  withoutRecord,
};
