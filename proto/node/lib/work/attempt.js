"use strict";
/** @import * as api from "../../api" */
/** @import { CarillonError } from "../errors" */
/** @import { Report } from "../types" */
const { makeClaim, setFate } = require("../claim");
const { Log } = require("./log");
const { failure } = require("./reports");

/** The state of one lease in the background thread. */
class Attempt {
  claim = makeClaim();
  /** Why the handler was asked to stop. It can replace what the handler returns. @type {Report | undefined} */
  stop;
  abandonTime = Infinity;
  /** When the overrun of a timed-out handler begins, unless the handler has ended. */
  overrunTime = Infinity;
  /** Set once the cluster is to withdraw its timeout. See "Overruns" in docs/reference/worker-protocol.md. */
  stopError = "";
  /** Whether the cluster's timeout has arrived after the handler's end. */
  hasLateTimeout = false;
  /** @type {Report | undefined} */
  end;
  /** Whether `end` is the handler's own outcome. */
  hasOwnEnd = false;
  isWatched = false;
  duration = 0;
  /** The newest progress that has not been sent. @type {api.ProgressReportInput | undefined} */
  progress;
  /**
   * The message that awaits a response. There is at most one, so logs and the result arrive in order.
   * @type {(api.WorkRequestInput & { sequence: number }) | undefined}
   */
  change;
  /** A change that has to be sent again, but lets the stop error go first. @type {api.WorkRequestInput | undefined} */
  postponed;
  retryTime = Infinity;
  /** The limit, such as a full queue, that `change` is waiting for. @type {CarillonError | undefined} */
  rejection;
  #hasSentProgress = false;
  #hasSentStopError = false;

  /** @param {api.Lease} lease @param {number} now */
  constructor(lease, now) {
    this.lease = lease;
    this.id = { execution: lease.execution, token: lease.token };
    this.log = new Log(lease);
    this.startTime = now;
    this.activityTime = now;
  }

  /** Whether the attempt has timed out, and the cluster is willing to wait for its handler. */
  get mayOverrun() {
    return this.stop?.fail?.outcome === "TIMEOUT" && Boolean(this.lease.maxOverrun);
  }

  /** @param {Report} stop */
  setStop(stop) {
    this.stop = stop;
    if (stop.fail?.outcome !== "INTERRUPTED") setFate(this.claim, this.mayOverrun ? "overrun" : "discarded");
  }

  get timeoutReport() {
    return failure("TIMEOUT", this.lease.timeout ? `timed out after ${this.lease.timeout} s` : "timed out");
  }

  /** Returns true once, if the handler has outlasted the grace period of its timeout. @param {number} now */
  beginOverrun(now) {
    if (now < this.overrunTime || now >= this.abandonTime || this.stopError || !this.mayOverrun) return false;
    this.stopError = `${this.stop?.fail?.error}, but the handler is still running`;
    this.abandonTime = Math.min(this.abandonTime, now + (this.lease.maxOverrun ?? 0));
    return true;
  }

  /** Whether a report that is sent now may arrive after the cluster's deadline. @param {number} now */
  isNearDeadline(now, maxMargin = 5) {
    const timeout = this.lease.timeout || Infinity;
    return now >= this.startTime + timeout - Math.min(timeout / 5, maxMargin);
  }

  /** Whether a stop error must be the next change, because a timeout would override the outcome. @param {number} now */
  owesStopError(now) {
    const { maxOverrun } = this.lease;
    if (this.#hasSentStopError || !maxOverrun) return false;
    if (!this.end) return Boolean(this.stopError);
    // The cluster has already stopped the timeout of a completion that it has rejected.
    if (!this.hasOwnEnd || (this.change?.complete && this.rejection)) return false;
    return this.mayOverrun || this.hasLateTimeout || this.isNearDeadline(now, Math.min(5, maxOverrun));
  }

  /** Returns the report for a limit of the job that the attempt has exceeded. @param {number} now */
  exceededLimit(now) {
    const { timeout, progressTimeout } = this.lease;
    if (timeout && now >= this.startTime + timeout) return this.timeoutReport;
    if (progressTimeout && now >= this.activityTime + progressTimeout) {
      return failure("TIMEOUT", `no output or progress for ${progressTimeout} s`, "NO_PROGRESS");
    }
    return this.log.failure;
  }

  /**
   * Progress and log chunks alternate, and the report comes last.
   * @param {number} now @returns {api.WorkRequestInput | undefined}
   */
  nextChange(now) {
    const { id, log, progress, postponed, end } = this;
    if (this.owesStopError(now)) {
      this.#hasSentStopError = true;
      this.stopError ||= "the handler has ended, and its report is on its way";
      return { progress: { ...id, stopError: this.stopError } };
    }
    this.postponed = undefined;
    if (postponed) return postponed;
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
