"use strict";
// What a node checks in a request, and how it finds a deduplication key, for the fake client.
/** @import * as api from "../../api" */
const { createHash } = require("node:crypto");
const { ranges } = require("../../api/schema");
const { CarillonError } = require("../errors");
const { contentOf, stringify } = require("../json");
const { snakeCase } = require("../text");

/** @typedef {Pick<api.Deduplication, "conflict" | "key" | "keyPointer" | "window">} Rule */

/** @type {Rule} */
const NO_RULE = { conflict: "CONFLICT_UNSPECIFIED", key: "", keyPointer: "" };

/** @param {string} field @param {string} problem */
const invalid = (field, problem) =>
  new CarillonError("INVALID_ARGUMENT", `${field}: ${problem}`, { reason: "FIELD_INVALID", field });

/** @param {Rule} rule */
const needsWindow = ({ conflict }) => conflict === "THROTTLE" || conflict === "DEBOUNCE";

/** @param {string} type @param {any} message @param {string} prefix */
function checkRanges(type, message, prefix) {
  for (const [path, [min, max]] of Object.entries(ranges[type])) {
    let [value, unit] = [path.split(".").reduce((outer, name) => outer?.[name], message), ""];
    if (typeof value === "string") [value, unit] = [Buffer.byteLength(value), " bytes"];
    if (typeof value === "object") [value, unit] = [Object.keys(value).length, " entries"];
    if (value && (value < min || value > max)) {
      throw invalid(prefix + snakeCase(path), `${value}${unit} is out of range: must be between ${min} and ${max}`);
    }
  }
}

/** @param {Rule} rule @param {string} prefix */
function checkRule(rule, prefix) {
  if (needsWindow(rule) !== (rule.window !== undefined)) {
    const problem = "throttle and debounce require a window, and the other policies have none";
    throw invalid(`${prefix}deduplication.window`, problem);
  }
  if (/^[^/]/.test(rule.keyPointer)) {
    throw invalid(`${prefix}deduplication.key_pointer`, "use a JSON pointer, such as /host");
  }
  if (rule.key && rule.keyPointer) throw invalid(`${prefix}deduplication.key`, "cannot be combined with key_pointer");
}

/** @param {api.Job} job @param {string} prefix */
function checkJob(job, prefix) {
  checkRanges("Job", job, prefix);
  checkRule(job.deduplication ?? NO_RULE, prefix);
}

/** @param {api.EnqueueRequest} request @param {api.Job | undefined} job @param {string} prefix */
function checkRequest(request, job, prefix) {
  checkRanges("EnqueueRequest", request, prefix);
  if (request.delay !== undefined && request.notBeforeTime) {
    throw invalid(`${prefix}delay`, "cannot be combined with not_before_time");
  }
  const own = request.deduplication ?? NO_RULE;
  checkRule(ruleOf(request, job), prefix);
  if ((own.key || own.keyPointer) && request.dedupKey) {
    throw invalid(`${prefix}deduplication.${own.key ? "key" : "key_pointer"}`, "cannot be combined with dedup_key");
  }
  request.children.forEach((child, index) => checkRanges("EnqueueRequest", child, `${prefix}children[${index}].`));
}

/**
 * Returns the request's rule, with the job's values for the fields that it omits.
 * @param {api.EnqueueRequest} request @param {api.Job | undefined} job
 */
function ruleOf(request, job) {
  const [rule, inherited] = [{ ...(request.deduplication ?? NO_RULE) }, job?.deduplication ?? NO_RULE];
  if (rule.conflict === NO_RULE.conflict) rule.conflict = inherited.conflict;
  if (!rule.key && !rule.keyPointer) [rule.key, rule.keyPointer] = [inherited.key, inherited.keyPointer];
  if (needsWindow(rule)) rule.window ??= inherited.window;
  return rule;
}

/**
 * Returns the deduplication key. It is empty if the payload lacks the key.
 * @param {api.EnqueueRequest} request @param {api.Job | undefined} job
 */
function keyOf(request, job) {
  const { conflict, key, keyPointer } = ruleOf(request, job);
  if (request.dedupKey || key || (!keyPointer && conflict === NO_RULE.conflict)) return request.dedupKey || key;
  let value = contentOf(request.payload, request.contentType);
  if (!keyPointer) {
    const text = canonical(value ?? {});
    return text === "{}" ? "*" : `payload#${createHash("sha256").update(text).digest("hex").slice(0, 32)}`;
  }
  for (const step of keyPointer.split("/").slice(1)) {
    const name = step.replaceAll("~1", "/").replaceAll("~0", "~");
    const isContainer = typeof value === "object" && value !== null && !Buffer.isBuffer(value);
    value = isContainer && Object.keys(value).includes(name) ? value[name] : null;
  }
  return value === null ? "" : typeof value === "string" ? value : stringify(value, "the key");
}

/** Returns a text that does not depend on the order of members. @param {any} value @returns {string} */
function canonical(value) {
  if (Buffer.isBuffer(value)) return `#${value.toString("hex")}`;
  if (typeof value !== "object" || value === null) return stringify(value, "the key");
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`;
  const members = Object.keys(value).map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`);
  return `{${members.sort().join()}}`;
}

/** @param {api.EnqueueRequest} request */
const hostsOf = ({ placement, target }) => JSON.stringify([placement?.required ?? "", target]);

/**
 * Decides about a duplicate.
 * @param {api.Deduplication_Conflict} conflict
 * @param {api.EnqueueRequest} request
 * @param {api.EnqueueRequest | undefined} old The request of the key's holder, unless that has started.
 */
function dispositionOf(conflict, request, old) {
  if (!["REPLACE", "AFTER", "DEBOUNCE"].includes(conflict)) return "KEPT";
  if (!old) return conflict === "REPLACE" ? "KEPT" : "AFTER";
  if (old.children.length + request.children.length > 0 || hostsOf(old) !== hostsOf(request)) return "AFTER";
  return conflict === "DEBOUNCE" ? "DEBOUNCED" : "REPLACED";
}

module.exports = { checkJob, checkRanges, checkRequest, dispositionOf, keyOf, ruleOf };
