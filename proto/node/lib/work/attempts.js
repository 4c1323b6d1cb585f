"use strict";
/** @import * as api from "../../api" */
/** @import { CarillonError } from "../errors" */
/** @import { FromHandler, Report, ToHandler } from "../types" */
/** @import { Attempt } from "./attempt" */
const { setFate, take } = require("../claim");
const { failure, isLeaseOver, isTemporary, reduced } = require("./reports");

/** This many handlers may keep running after their attempts have ended. Each further one occupies a slot. */
const MAX_ABANDONED = 64;
const MAX_UNANSWERED = 1024;

/** Takes each attempt from its start to the answer to its report. It has no clock and does no I/O. */
class Attempts {
  /** The leases whose reports have not been answered, by token. @type {Map<string, Attempt>} */
  held = new Map();
  /** The attempts whose handlers are awaited, even if the lease is lost. @type {Map<string, Attempt>} */
  running = new Map();
  /** The attempts that have a change to send. @type {Set<Attempt>} */
  outbox = new Set();
  sequence = 0;
  /** @type {Map<number, Attempt>} */
  #unanswered = new Map();
  /** An attempt occupies a slot until its handler has returned and its log is sent. */
  #busy = new Set();
  #abandoned = new Set();

  /** @param {(message: ToHandler) => void} post @param {(text: string) => void} warn */
  constructor(post, warn) {
    this.post = post;
    this.warn = warn;
  }

  get usedSlots() {
    if (this.#unanswered.size >= MAX_UNANSWERED) return Infinity;
    return this.#busy.size + Math.max(0, this.#abandoned.size - MAX_ABANDONED);
  }

  get isEmpty() {
    return this.held.size + this.running.size === 0;
  }

  get heldLeases() {
    return Array.from(this.held.values(), ({ id, end }) => ({ ...id, ended: Boolean(end) }));
  }

  /** @param {Attempt} attempt */
  add(attempt) {
    this.held.set(attempt.id.token, attempt);
    this.running.set(attempt.id.token, attempt);
    this.#busy.add(attempt);
  }

  /** @param {FromHandler} message @param {number} now */
  receive(message, now) {
    if (message.kind === "end") this.#abandoned.delete(message.token);
    const attempt = this.running.get(message.token);
    if (!attempt) return;
    attempt.activityTime = now;
    if (message.kind === "log") attempt.log.write(message.text, message.stream);
    if (message.kind === "progress") attempt.progress = message.progress;
    if (message.kind !== "end") return;
    // A handler that could not notice a timeout or an interruption has done all its work, which must not be repeated.
    const { report, isWatched = false } = message;
    const isInterrupted = attempt.stop?.fail?.outcome === "INTERRUPTED";
    const counts = report.isWhole && (attempt.mayOverrun || (report.complete && isInterrupted));
    const stop = counts ? undefined : attempt.stop;
    [attempt.hasOwnEnd, attempt.isWatched] = [!stop, isWatched];
    this.#conclude(attempt, stop ?? attempt.log.failure ?? report, now);
  }

  /**
   * Returns the lease without using a retry, unless its handler has started.
   * @param {Attempt} attempt @param {string} why @param {number} now
   */
  handBack(attempt, why, now) {
    if (!take(attempt.claim)) return;
    this.post({ kind: "abort", key: attempt.id.token, why });
    this.#conclude(attempt, failure("INTERRUPTED", why, "NOT_STARTED"), now);
  }

  /**
   * Asks the handler to stop. The first cause is reported, unless a later one ends an overrun.
   * @param {Attempt} attempt @param {Report} stop @param {number} now
   */
  interrupt(attempt, stop, now, grace = attempt.lease.killGrace ?? 0) {
    const [why, outcome] = [stop.fail?.error || "cancelled", stop.fail?.outcome];
    if (!attempt.end && outcome === "INTERRUPTED") this.handBack(attempt, why, now);
    if (attempt.end) return void (attempt.hasLateTimeout ||= outcome === "TIMEOUT");
    if (!attempt.stop) {
      attempt.setStop(stop);
      this.post({ kind: "abort", key: attempt.id.token, why });
      if (take(attempt.claim)) return this.#conclude(attempt, stop, now);
    } else if (attempt.mayOverrun && (outcome === "CANCELLED" || outcome === "LOST")) attempt.setStop(stop);
    if (outcome === "TIMEOUT" && (attempt.mayOverrun || attempt.overrunTime < Infinity)) {
      attempt.overrunTime = Math.min(attempt.overrunTime, now + grace);
    } else attempt.abandonTime = Math.min(attempt.abandonTime, now + grace);
  }

  /** @param {api.WorkResponse_Cancel} cancel @param {number} now */
  cancel({ token, reason, grace, void: isVoid }, now) {
    const attempt = this.held.get(token);
    if (!attempt) return;
    if (isVoid) return this.drop(attempt, now);
    const stop = reason === "timeout" ? attempt.timeoutReport : failure("CANCELLED", reason, "CANCELLED");
    this.interrupt(attempt, stop, now, grace);
  }

  /** Drops an attempt whose lease is lost, without a report. @param {Attempt} attempt @param {number} now */
  drop(attempt, now) {
    this.held.delete(attempt.id.token);
    this.outbox.delete(attempt);
    if (attempt.change) this.#unanswered.delete(attempt.change.sequence);
    if (attempt.end) return void this.#busy.delete(attempt);
    this.warn(`lost the lease of execution ${attempt.id.execution}; asking its handler to stop`);
    this.interrupt(attempt, failure("LOST", "the lease was lost"), now);
  }

  /** @param {Attempt} attempt @param {number} now */
  resend(attempt, now) {
    attempt.retryTime = Infinity;
    if (attempt.change && attempt.owesStopError(now)) {
      this.#unanswered.delete(attempt.change.sequence);
      [attempt.postponed, attempt.change, attempt.rejection] = [attempt.change, undefined, undefined];
      this.#advance(attempt, now);
    } else if (attempt.change) this.outbox.add(attempt);
  }

  /** @param {number} now @param {boolean} isLeaving Whether the worker's drain time is over. */
  tick(now, isLeaving) {
    for (const attempt of this.running.values()) {
      if (attempt.beginOverrun(now)) {
        const { execution, job, maxOverrun } = attempt.lease;
        this.warn(`execution ${execution} (${job}): ${attempt.stopError}; waiting up to ${maxOverrun} s for it to end`);
      }
      if (!attempt.stop || now < attempt.abandonTime) continue;
      this.#abandoned.add(attempt.id.token);
      this.warn(
        `the handler of execution ${attempt.id.execution} (${attempt.lease.job}) ignored context.signal and is ` +
          `still running, although its attempt has ended: ${attempt.stop.fail?.error}`,
      );
      this.#conclude(attempt, attempt.stop, now);
    }
    for (const attempt of this.held.values()) {
      if (this.#mustStopWaiting(attempt, now, isLeaving)) this.#settle(attempt, attempt.rejection, now);
      else if (now >= attempt.retryTime || (attempt.retryTime < Infinity && attempt.owesStopError(now))) {
        this.resend(attempt, now);
      }
      this.#advance(attempt, now);
    }
  }

  /**
   * Whether a finished handler would run again if its rejected change waited any longer.
   * @param {Attempt} attempt @param {number} now @param {boolean} isLeaving
   */
  #mustStopWaiting(attempt, now, isLeaving) {
    const { rejection, retryTime, end, change } = attempt;
    if (!rejection || retryTime === Infinity || !end || change?.fail) return false;
    if (isLeaving) return true;
    if (change?.complete) return false; // The cluster stops the timeout when it rejects the report.
    // A failure that arrives after the timeout counts as a timeout, which is retried.
    return attempt.isNearDeadline(now);
  }

  /** @param {number} sequence @param {CarillonError | undefined} error @param {number} now */
  answered(sequence, error, now) {
    const attempt = this.#unanswered.get(sequence);
    if (!attempt?.change) return;
    const { log, complete } = attempt.change;
    if (error && isLeaseOver(error)) return this.drop(attempt, now);
    // A cluster with full disks accepts final reports but not logs.
    if (error && isTemporary(error) && !(log && error.reason === "DISK_FULL")) {
      attempt.retryTime = now + (error.retryAfter || 0.2);
      // After any other error, the change may have taken effect.
      const rejection = error.code === "RESOURCE_EXHAUSTED" ? error : undefined;
      if (rejection && complete && !attempt.rejection) {
        this.warn(`the report of execution ${attempt.id.execution} has to wait: ${error.message}`);
      }
      attempt.rejection = rejection;
    } else this.#settle(attempt, error, now);
  }

  /**
   * Continues after the attempt's change was accepted, or rejected for good.
   * @param {Attempt} attempt @param {CarillonError | undefined} error @param {number} now
   */
  #settle(attempt, error, now) {
    if (!attempt.change) return;
    const { log, progress, complete, sequence } = attempt.change;
    this.#unanswered.delete(sequence);
    [attempt.change, attempt.rejection, attempt.retryTime] = [undefined, undefined, Infinity];
    if (log) attempt.log.answered(log, !error);
    if (complete && !error && attempt.isWatched) {
      const { execution, job, attempt: number } = attempt.lease;
      const { result, contentType } = /** @type {{ result?: Uint8Array, contentType?: string }} */ (complete);
      this.post({ kind: "completed", completion: { execution, job, attempt: number }, result, contentType });
    }
    if (attempt.end && !log && !progress) {
      const next = error && reduced(attempt.end, error);
      if (!next) return this.drop(attempt, now);
      attempt.end = next;
      this.#announce(attempt, next);
    }
    // A partly filled chunk waits for the next tick.
    if (attempt.end || attempt.log.backlog > 1) this.#advance(attempt, now);
  }

  /** @param {Attempt} attempt @param {Report} end @param {number} now */
  #conclude(attempt, end, now) {
    attempt.end = end;
    setFate(attempt.claim, "discarded");
    attempt.duration = now - attempt.startTime;
    attempt.log.close();
    this.running.delete(attempt.id.token);
    this.#announce(attempt, end);
    if (this.held.has(attempt.id.token)) this.#advance(attempt, now);
    else this.#busy.delete(attempt);
  }

  /** @param {Attempt} attempt @param {Report} report */
  #announce({ lease: { execution, job, attempt } }, { fail: { outcome, error = "", reason = "" } = {} }) {
    if (reason === "REFUSED" || (outcome !== "FAILED" && outcome !== "TIMEOUT")) return;
    this.post({ kind: "failed", failure: { execution, job, attempt, outcome, error, reason } });
  }

  /** @param {Attempt} attempt @param {number} now */
  #advance(attempt, now) {
    const change = !attempt.change && attempt.nextChange(now);
    if (!change) return;
    if (change.complete || change.fail) this.#busy.delete(attempt);
    attempt.change = { ...change, sequence: ++this.sequence };
    this.#unanswered.set(this.sequence, attempt);
    this.outbox.add(attempt);
  }
}

module.exports = { Attempts };
