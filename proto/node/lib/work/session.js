"use strict";
/** @import * as api from "../../api" */
/** @import { Attempts } from "./attempts" */
const { CarillonError } = require("../errors");
const { Attempt } = require("./attempt");
const { Burst } = require("./burst");
const { Renewals } = require("./renewals");
const { failure, isTemporary } = require("./reports");

const DRAINING = "interrupted because the worker is draining";
const NOT_RENEWED = "interrupted because the worker could not renew its lease in time";
const BLOCKED = "the attempt could not start because the worker's event loop was blocked";
const MAX_START_SECONDS = 5;
const ABOUT_A_MESSAGE = ["INVALID_ARGUMENT", "OUT_OF_RANGE", "UNIMPLEMENTED", "RESOURCE_EXHAUSTED"];

/**
 * The worker's side of the `Work` stream. It has no clock and does no I/O.
 *
 * - Every heartbeat and `Hello` lists each lease up to `lastGrant` whose report has not been answered.
 * - A change is sent again on each new stream until it gets a response.
 * - Leases expire one time-to-live after the last message that the cluster has confirmed was *sent*.
 * - A stop error makes the cluster wait for a timed-out handler, and precedes a report that may be late.
 */
class Session {
  isOpen = false;
  /** When a stopping worker interrupts its attempts. */
  stopTime = Infinity;
  #id = "";
  #ttl = 10;
  #lastGrant = 0;
  #credit = 0;
  #isBlocked = false;
  #owesCapabilities = false;
  #helloTime = 0;
  #leaseEnd = 0;
  #drainTime = Infinity;
  #beatNumber = 0;
  #renewals = new Renewals(this.#ttl, 0);
  #missedWelcomes = 0;
  /** The number of streams in a row that were welcomed promptly, and then carried no further response. */
  #stuckStreams = 0;
  /** The number of recent streams that stayed silent while another connection renewed the leases. */
  #slowStreams = 0;
  /** The unanswered changes on this stream. @type {Set<number>} */
  #sent = new Set();
  /** Changes up to this one are sent one at a time, to find the one that made the cluster close a stream. */
  #lastSuspect = 0;
  #burst;
  #remainingAttempts;

  /** @param {api.HelloInput & { capacity: number }} description @param {Attempts} attempts */
  constructor(description, attempts, { burst = false, maxAttempts = Infinity } = {}) {
    this.#burst = burst ? new Burst() : undefined;
    this.#remainingAttempts = maxAttempts;
    this.description = description;
    this.attempts = attempts;
  }

  /** @param {number} now */
  hello(now) {
    this.#helloTime = now;
    const held = this.attempts.heldLeases;
    return { hello: { ...this.description, session: this.#id, lastGrant: this.#lastGrant, held } };
  }

  goodbye() {
    return { lastGrant: this.#lastGrant, goodbye: { reason: "drained" } };
  }

  /** Returns the next message to send, if any. @param {number} now @returns {api.WorkRequestInput | undefined} */
  next(now) {
    if (!this.isOpen) return undefined;
    const lastGrant = this.#lastGrant;
    if (this.#owesCapabilities) {
      // They are not part of `Hello`, because a cluster accepts them only once it is upgraded.
      this.#owesCapabilities = false;
      return { capabilities: { features: ["secrets", "masking"] } };
    }
    const takesWork = this.stopTime === Infinity && !this.#isBlocked;
    const free = Math.min(this.description.capacity - this.attempts.usedSlots, this.#remainingAttempts);
    const count = takesWork ? Math.max(0, free) : 0;
    if (count !== this.#credit) return { lastGrant, credit: { count: (this.#credit = count) } };
    if (now >= this.#renewals.beatTime) {
      this.#renewals.beats.set(++this.#beatNumber, now);
      this.#renewals.beatTime = now + this.#ttl / 3;
      return { sequence: this.#beatNumber, lastGrant, beat: { held: this.attempts.heldLeases } };
    }
    if (count > 0 && this.attempts.isEmpty) return this.#burst?.probe(this.#id, ++this.attempts.sequence, now);
    const [attempt] = this.attempts.outbox;
    const isProbing = this.#lastSuspect > 0 && [...this.#sent].some((one) => one <= this.#lastSuspect);
    if (!attempt || isProbing) return undefined;
    this.attempts.outbox.delete(attempt);
    if (attempt.change) this.#sent.add(attempt.change.sequence);
    return attempt.change;
  }

  /** Returns a renewal to send on another connection, once for each overdue heartbeat. @param {number} now */
  keepAlive(now) {
    if (!this.isOpen || !this.#renewals.takeKeepAlive(now)) return undefined;
    return { session: this.#id, lastGrant: this.#lastGrant, held: this.attempts.heldLeases };
  }

  /** @param {api.KeepAliveResponse} response @param {number} sent @param {number} now */
  keptAlive({ cancels }, sent, now) {
    for (const cancel of cancels) this.attempts.cancel(cancel, now);
    this.#renewals.keptAliveTime = Math.max(this.#renewals.keptAliveTime, sent);
    this.#leaseEnd = Math.max(this.#leaseEnd, sent + this.#ttl);
  }

  /** @param {api.WorkResponse} response @param {number} now @param {number} wall The Unix time. */
  receive({ welcome, lease, results, beat, cancel, drain }, now, wall) {
    if (beat || results || (welcome && now > this.#helloTime + this.#ttl / 12)) this.#stuckStreams = 0;
    this.#renewals.responseTime = now;
    if (beat && now > Math.max(this.#helloTime, this.#renewals.keptAliveTime) + this.#ttl) this.#slowStreams = 0;
    if ((welcome ?? beat)?.capabilities?.features.length === 0) this.#owesCapabilities = true;
    if (welcome) this.#welcome(welcome, now);
    if (lease) this.#lease(lease, now);
    if (cancel) this.attempts.cancel(cancel, now);
    if (drain?.deadlineTime) this.#drainTime = now + drain.deadlineTime.getTime() / 1000 - wall;
    for (const { sequence, error } of results?.results ?? []) {
      this.#sent.delete(sequence);
      const rejection = error && new CarillonError(error.code, error.message, error);
      if (sequence !== this.#burst?.sequence) this.attempts.answered(sequence, rejection, now);
      else this.#burst.answered(rejection && isTemporary(rejection) ? rejection.retryAfter || 0.2 : 0, now);
    }
    for (const [number, time] of this.#renewals.beats) {
      if (!beat || number > beat.confirmedSequence) break;
      this.#renewals.beats.delete(number);
      this.#leaseEnd = Math.max(this.#leaseEnd, time + this.#ttl);
    }
  }

  /** Returns the minimum pause before the next stream. @param {CarillonError} error @param {number} now */
  closed({ code, reason, message, retryAfter = 0 }, now) {
    const isStuck = this.isOpen && this.isSilent(now);
    if (isStuck && this.#renewals.isStalled(now, this.#slowStreams, this.attempts)) this.#slowStreams += 1;
    if (isStuck) this.#stuckStreams += 1;
    else if (this.isSilent(now)) this.#missedWelcomes += 1;
    this.isOpen = false;
    // ABORTED means that a stream that we had abandoned arrived late. The session is still valid.
    const isExpired = reason === "SESSION_EXPIRED" && code !== "ABORTED";
    // A new token may belong to another principal, who cannot continue this session.
    const isForeign = code === "PERMISSION_DENIED" && this.attempts.running.size === 0 && now >= this.#leaseEnd;
    if (isExpired || isForeign) this.#forget(now);
    else if (ABOUT_A_MESSAGE.includes(code) && !retryAfter && reason !== "RATE_LIMITED") {
      if (this.#sent.size > 1) this.#lastSuspect = this.attempts.sequence;
      else for (const one of this.#sent) this.attempts.answered(one, new CarillonError(code, message), now);
    }
    this.#sent.clear();
    if (!isStuck || this.#stuckStreams < 3) return retryAfter;
    // Each `Hello` renews the session, so this worker would keep leases that it can never finish.
    this.attempts.warn(
      `the cluster accepted ${this.#stuckStreams} streams in a row but confirmed no heartbeat on them, ` +
        `so this worker stays away for ${this.#ttl * 6} s to let other workers take over: ` +
        "check 'clusterctl status' and the network between this host and the nodes",
    );
    return this.#ttl * 6;
  }

  /** Whether to leave the stream while there is still time to renew the leases elsewhere. @param {number} now */
  isSilent(now) {
    // Resuming is urgent and needs no commit. A new session needs one, and would be left behind.
    if (!this.isOpen) return now >= this.#helloTime + ((this.#id ? 2 : 8) << Math.min(this.#missedWelcomes, 2));
    if (now >= this.#renewals.dueTime + this.#ttl / 3) return true;
    return this.#renewals.isStalled(now, this.#slowStreams, this.attempts);
  }

  /** Takes no more leases, and interrupts the attempts after `seconds`. @param {number} seconds @param {number} now */
  stop(seconds, now) {
    this.stopTime = Math.min(this.stopTime, now + seconds);
    // Leases that are in flight arrive before the response to this heartbeat, and are handed back.
    this.#renewals.beatTime = Math.min(this.#renewals.beatTime, now);
  }

  /** @param {number} now */
  isIdle(now) {
    const { beats, beatTime } = this.#renewals;
    return this.attempts.held.size === 0 && !(this.isOpen && (beats.size > 0 || now >= beatTime));
  }

  /** @param {number} now @param {boolean} isBlocked Whether the handlers' event loop is blocked. */
  tick(now, isBlocked) {
    this.#isBlocked = isBlocked;
    if (isBlocked) this.#burst &&= new Burst();
    for (const attempt of this.attempts.running.values()) {
      const patience = Math.min(MAX_START_SECONDS, (attempt.lease.timeout || Infinity) / 2);
      if (isBlocked && now >= attempt.startTime + patience) this.attempts.handBack(attempt, BLOCKED, now);
      const stop = this.#causeToStop(attempt, now);
      if (stop) this.attempts.interrupt(attempt, stop, now);
      const isDrained = now >= Math.min(this.#drainTime, this.stopTime);
      if (isDrained) this.attempts.interrupt(attempt, failure("INTERRUPTED", DRAINING, "DRAIN"), now);
    }
    if (now >= this.#drainTime) this.#drainTime = Infinity;
    this.attempts.tick(now, now >= this.stopTime);
    // The last attempts get their full time, so the drain begins only when they have ended.
    const isUsedUp = this.#remainingAttempts === 0 && this.attempts.isEmpty;
    if (this.stopTime === Infinity && (isUsedUp || this.#burst?.isOver)) this.stop(0, now);
  }

  /** @param {Attempt} attempt @param {number} now */
  #causeToStop(attempt, now) {
    // A timed-out handler is awaited through an outage, because its lease may turn out to be valid.
    if (attempt.overrunTime < Infinity) return undefined;
    const isExpired = now >= this.#leaseEnd + (attempt.lease.withoutContact ?? 0);
    return isExpired ? failure("INTERRUPTED", NOT_RENEWED, "LEASE_LOST") : attempt.exceededLimit(now);
  }

  /** @param {number} now */
  #forget(now) {
    for (const attempt of this.attempts.held.values()) this.attempts.drop(attempt, now);
    [this.#id, this.#lastGrant] = ["", 0];
  }

  /** @param {api.Welcome} welcome @param {number} now */
  #welcome({ session, ttl = this.#ttl, warnings, draining, stillHeld }, now) {
    if (session !== this.#id) {
      this.#forget(now);
      for (const warning of warnings) this.attempts.warn(warning);
    }
    [this.#id, this.#ttl, this.#leaseEnd] = [session, ttl, this.#helloTime + ttl];
    [this.isOpen, this.#missedWelcomes, this.#credit, this.#renewals] = [true, 0, 0, new Renewals(ttl, now)];
    if (!draining) this.#drainTime = Infinity;
    this.#burst &&= new Burst();
    const tokens = new Set(stillHeld.map((one) => one.token));
    for (const [token, attempt] of this.attempts.held) {
      if (tokens.has(token)) this.attempts.resend(attempt, now);
      else this.attempts.drop(attempt, now);
    }
  }

  /** @param {api.Lease} lease @param {number} now */
  #lease(lease, now) {
    if (lease.grant <= this.#lastGrant || this.attempts.held.has(lease.token)) return;
    [this.#lastGrant, this.#credit] = [lease.grant, Math.max(0, this.#credit - 1)];
    const attempt = new Attempt(lease, now);
    this.attempts.add(attempt);
    this.#burst &&= new Burst();
    const isDraining = this.stopTime < Infinity || this.#remainingAttempts === 0;
    if (isDraining || now >= this.#leaseEnd) {
      return this.attempts.handBack(attempt, isDraining ? DRAINING : NOT_RENEWED, now);
    }
    this.#remainingAttempts -= 1;
    this.attempts.post({ kind: "start", lease, session: this.#id, claim: attempt.claim });
  }
}

module.exports = { Session };
