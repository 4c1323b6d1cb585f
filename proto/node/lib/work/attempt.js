"use strict";
/** @import * as api from "../../api" */
/** @import { CarillonError } from "../errors" */
/** @import { Report } from "../types" */
const { makeClaim } = require("../claim");
const { Log } = require("./log");
const { failure } = require("./reports");

/** The state of one lease in the background thread. */
class Attempt {
  claim = makeClaim();
  /** Why the handler was asked to stop. It can replace what the handler returns. @type {Report | undefined} */
  stop;
  abandonTime = Infinity;
  /** @type {Report | undefined} */
  end;
  duration = 0;
  /** The newest progress that has not been sent. @type {api.ProgressReportInput | undefined} */
  progress;
  /**
   * The message that awaits a response. There is at most one, so logs and the result arrive in order.
   * @type {(api.WorkRequestInput & { sequence: number }) | undefined}
   */
  change;
  retryTime = Infinity;
  /** The limit, such as a full queue, that `change` is waiting for. @type {CarillonError | undefined} */
  rejection;
  #hasSentProgress = false;

  /** @param {api.Lease} lease @param {number} now */
  constructor(lease, now) {
    this.lease = lease;
    this.id = { execution: lease.execution, token: lease.token };
    this.log = new Log(lease);
    this.startTime = now;
    this.activityTime = now;
  }

  /** Returns the report for a limit of the job that the attempt has exceeded. @param {number} now */
  exceededLimit(now) {
    const { timeout, progressTimeout } = this.lease;
    if (timeout && now >= this.startTime + timeout) return failure("TIMEOUT", `timed out after ${timeout} s`);
    if (progressTimeout && now >= this.activityTime + progressTimeout) {
      return failure("TIMEOUT", `no output or progress for ${progressTimeout} s`, "NO_PROGRESS");
    }
    return this.log.failure;
  }

  /** Progress and log chunks alternate, and the report comes last. @returns {api.WorkRequestInput | undefined} */
  nextChange() {
    const { id, log, progress, end } = this;
    this.#hasSentProgress = Boolean(progress) && !(this.#hasSentProgress && log.backlog > 0);
    if (this.#hasSentProgress) {
      this.progress = undefined;
      return { progress: { ...id, ...progress } };
    }
    if (log.backlog > 0) return { log: { ...id, ...log.take() } };
    if (!end) return undefined;
    const common = { ...id, report: { duration: this.duration, logBytes: log.accepted, logDroppedBytes: log.dropped } };
    return end.fail ? { fail: { ...end.fail, ...common } } : { complete: { ...end.complete, ...common } };
  }
}

module.exports = { Attempt };
