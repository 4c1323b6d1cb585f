"use strict";
// Merges what code declares about a job with what operators have set in the cluster. A label lists the
// fields that the code set, in the same format as in the Python library. The next call can therefore tell
// an option that has left the code, which it resets, from one that an operator has added, which it keeps.
/** @import * as api from "../api" */
const querystring = require("node:querystring");
const { decode } = require("./protobuf/decode");
const { encode } = require("./protobuf/encode");
const { fieldsOf } = require("./protobuf/fields");

/** The messages whose fields are independent options. Any other message is a single option. */
const GROUPS = ["retry", "timeouts", "concurrency", "resources", "logs", "retention", "notify"];
/** Never copied from the cluster, which itself keeps a job disabled if an operator has disabled it. */
const NOT_KEPT = ["name", "enabled", "handler", "command", "steps"];
const MAX_LABELS = 64;

/** @param {number} index */
const labelName = (index) => (index === 0 ? "set-by-code" : `set-by-code-${index + 1}`);

/** @param {string} name */
const snakeCase = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** Returns the fields that do not have their default. @param {string} type @param {any} message */
const setFields = (type, message) =>
  [...fieldsOf(type).byName.values()].filter(({ name }) => encode(type, { [name]: message[name] }).length > 0);

/** Returns a job's options by their paths in the label. @param {any} job */
function optionsOf(job) {
  /** @type {Map<string, { name: string, key?: string, value: unknown }>} */
  const options = new Map();
  for (const { name, kind } of setFields("Job", job)) {
    const value = job[name];
    const members = GROUPS.includes(name) ? setFields(kind, value).map((field) => field.name) : [];
    const keys = kind === "map" ? Object.keys(value) : members;
    if (keys.length === 0) options.set(snakeCase(name), { name, value });
    for (const key of keys) {
      options.set(`${snakeCase(name)}.${kind === "map" ? key : snakeCase(key)}`, { name, key, value: value[key] });
    }
  }
  return options;
}

/** Removes the record from the job's labels, and returns its paths. @param {api.Job} job */
function takeRecord({ labels }) {
  let record = "";
  for (let index = 0; labelName(index) in labels; index += 1) {
    record += labels[labelName(index)];
    delete labels[labelName(index)];
  }
  return record.split(",").map((path) => querystring.unescape(path));
}

/** Returns the options that code has not set, without the cluster's defaults. @param {api.Job} job */
function addedByOperators(job) {
  const recorded = takeRecord(job);
  const options = optionsOf(job);
  const defaults = job.handler ? { "retry.retries": 3, "timeouts.attempt": 300 } : { "retry.retries": 0 };
  for (const [path, value] of Object.entries({ queue: "default", priority: 5, ...defaults })) {
    if (options.get(path)?.value === value) options.delete(path);
  }
  for (const path of [...recorded, ...NOT_KEPT]) options.delete(path);
  return options;
}

/** Whether a message sets `first` or a later field. @param {string} type @param {any} message @param {string} first */
const setsFieldsFrom = (type, message, first) =>
  setFields(type, message).some(({ number }) => number >= Number(fieldsOf(type).byName.get(first)?.number));

/** @param {api.JobInput} wanted @param {api.Job | undefined} found @returns {api.JobInput} */
function merged(wanted, found, replace = false) {
  // Unless a request names an edition, the cluster keeps the fields that came with editions.
  const hasNewerFields =
    (found && setsFieldsFrom("Job", found, "edition")) ||
    found?.steps.some((step) => setsFieldsFrom("FlowStep", step, "spread"));
  const job = mergedOptions(wanted, replace ? undefined : found);
  return hasNewerFields ? { ...job, edition: job.edition ?? 0 } : job;
}

/** @param {api.JobInput} wanted @param {api.Job | undefined} found @returns {api.JobInput} */
function mergedOptions(wanted, found) {
  const declared = optionsOf(decode("Job", encode("Job", wanted), true));
  /** @type {Record<string, any>} */
  const job = { labels: {} };
  for (const [, { name, key, value }] of [...(found ? addedByOperators(found) : []), ...declared]) {
    job[name] = key === undefined ? value : { ...job[name], [key]: value };
  }
  const paths = [...declared.keys()].filter((path) => !NOT_KEPT.includes(path));
  const record = paths.map(encodeURIComponent).sort().join() || "name";
  record.match(/.{1,256}/g)?.forEach((part, index) => (job.labels[labelName(index)] = part));
  if (Object.keys(job.labels).length <= MAX_LABELS) return job;
  // Without a record, only replacing the whole job resets the options that have left the code.
  return found ? mergedOptions(wanted, undefined) : wanted;
}

module.exports = { merged, takeRecord };
