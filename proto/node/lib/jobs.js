"use strict";
/** @import * as api from "../api" */
/** @import * as types from "../jobs" */
const { definition, exact } = require("./declared");
const { rejectUnknown } = require("./errors");
const { isObject } = require("./protobuf/options");
const { quoted } = require("./text");

/** jobs.d.ts describes the methods. */
class Jobs {
  #edition;
  /** @type {Map<string, types.Declaration>} */
  #declarations = new Map();

  /** @param {string} owner @param {Pick<api.JobInput, "edition">} options */
  constructor(owner, { edition, ...rest } = {}) {
    if (!owner || typeof owner !== "string") {
      throw new TypeError('missing owner: use new Jobs("NAME") with the name of your application');
    }
    rejectUnknown(rest);
    this.owner = owner;
    this.#edition = edition;
  }

  /** @param {string} name @param {any[]} rest */
  job(name, ...rest) {
    const [options, handler] = rest.length === 1 ? [{}, ...rest] : rest;
    if (!name || typeof name !== "string" || !isObject(options) || typeof handler !== "function") {
      throw new TypeError(`invalid job ${quoted(name)}: use jobs.job("NAME", { retries: 2 }, handler)`);
    }
    if (this.#declarations.has(name)) throw new Error(`job '${name}' is already declared`);
    const { schedules = {}, edition = this.#edition, ...fields } = options;
    const job = definition(name, { ...fields, edition });
    if (job.command || job.steps.length > 0) {
      throw new TypeError(`job '${name}' runs its function, so it cannot have a command or steps`);
    }
    this.#declarations.set(name, { job, schedules: takeSchedules(job, schedules), handler });
    return handler;
  }

  [Symbol.iterator]() {
    return this.#declarations.values();
  }
}

/**
 * Returns all schedules of the job, and moves its `schedule` and its time zone into them.
 * @param {api.Job} job @param {Record<string, types.ScheduleOptions>} schedules
 */
function takeSchedules(job, schedules) {
  if (!isObject(schedules) || !Object.entries(schedules).every(([name, one]) => name && isObject(one))) {
    throw new TypeError('schedules must map names to options, as in { daily: { cron: "@daily" } }');
  }
  if (job.schedule && schedules.default) {
    throw new TypeError("schedule and schedules.default are the same option: pass only one");
  }
  const all = job.schedule ? { default: { cron: job.schedule }, ...schedules } : schedules;
  const built = Object.entries(all).map(([name, options]) => {
    /** @type {api.Schedule} */
    const schedule = exact("Schedule", { ...options, name, job: job.name });
    if ([schedule.cron, schedule.interval, schedule.atTime].filter(Boolean).length > 1) {
      throw new TypeError(`schedule ${job.name}/${name} can have only one of cron, every and at`);
    }
    return { ...schedule, zone: schedule.zone || job.zone };
  });
  job.schedule = job.zone = "";
  return built;
}

module.exports = { Jobs };
