"use strict";
/** @import * as api from "../../api" */
/** @import { Attempts } from "./attempts" */
const { encode } = require("../protobuf/encode");

/** A report gets enough time to arrive at this rate, which is 64 kbit/s. */
const MIN_BYTES_PER_SECOND = 8000;
/** @type {WeakMap<object, number>} */
const sizes = new WeakMap();

/** Returns a change's size in bytes, and encodes it only once. @param {api.WorkRequestInput} change */
function sizeOf(change) {
  const size = sizes.get(change) ?? encode("WorkRequest", change).length;
  sizes.set(change, size);
  return size;
}

/**
 * The timing of one stream's renewals. An overdue heartbeat is repeated as a `KeepAlive` on another connection,
 * because it may be waiting behind a large message.
 */
class Renewals {
  /** When each unconfirmed heartbeat was sent. @type {Map<number, number>} */
  beats = new Map();
  #keepAliveTime = -Infinity;
  /** When the last confirmed `KeepAlive` was sent. */
  keptAliveTime = -Infinity;

  /** @param {number} ttl @param {number} now */
  constructor(ttl, now) {
    this.ttl = ttl;
    this.beatTime = now;
    this.responseTime = now;
  }

  get #heartbeatTime() {
    return Math.min(this.beatTime, ...this.beats.values());
  }

  /** When the oldest renewal that no connection has confirmed was due. */
  get dueTime() {
    return Math.max(this.#heartbeatTime, this.keptAliveTime + this.ttl / 3);
  }

  /** Returns true once for each overdue heartbeat. @param {number} now */
  takeKeepAlive(now) {
    if (now < this.dueTime + this.ttl / 20 || this.#keepAliveTime >= this.dueTime) return false;
    this.#keepAliveTime = now;
    return true;
  }

  /**
   * Whether the stream has been silent for longer than a large message may take. Node.js does not reveal whether
   * sent bytes are arriving, so the time doubles with each earlier stream for which it was too short.
   * @param {number} now @param {number} slowStreams @param {Attempts} attempts
   */
  isStalled(now, slowStreams, attempts) {
    let seconds = now - Math.max(this.#heartbeatTime, this.responseTime) - this.ttl * (3 << Math.min(slowStreams, 3));
    if (seconds < 0) return false;
    for (const { change } of attempts.held.values()) seconds -= change ? sizeOf(change) / MIN_BYTES_PER_SECOND : 0;
    return seconds >= 0;
  }
}

module.exports = { Renewals };
