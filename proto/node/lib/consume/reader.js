"use strict";
/** @import * as api from "../../api" */
/** @import { Link } from "../link" */
/** @import { Held } from "../types" */
const { makeClaim, take } = require("../claim");
const { describe } = require("../text");
const { now, sleep } = require("../time");

/** A reader that stops lets its poll finish, because cancelling it could lose a response with deliveries. */
const POLL_SECONDS = 1;
const TICK_SECONDS = 0.1;
/** The second try of an extension has enough time for a cluster with slow disks. */
const EXTEND_SECONDS = 7;
/** The time that interrupted handlers and the last calls get. */
const GOODBYE_SECONDS = 3;
const MAX_BATCH = 256;
/** This many handlers may keep running after `maxTime`. Each further one occupies a slot. */
const MAX_ABANDONED = 64;

/** Fetches one consumer's deliveries, extends them while their handlers run, and reports on them. */
class Reader {
  /** The deliveries whose handlers are running or whose reports are unanswered. @type {Set<Held>} */
  #held = new Set();
  /** Those with running handlers, by offset. @type {Map<number, Held>} */
  #running = new Map();
  /** The keys of the handlers that are no longer awaited. @type {Set<string>} */
  #abandoned = new Set();
  #stopTime = Infinity;
  #fetching = new AbortController();
  #wake = () => {};

  /** @param {Link} link @param {string} consumer @param {{ concurrency: number, maxTime: number }} limits */
  constructor(link, consumer, limits) {
    this.link = link;
    this.consumer = consumer;
    this.limits = limits;
  }

  /** Fetches until the reader is stopped. */
  async run() {
    const { consumer, link } = this;
    const options = { poll: POLL_SECONDS + 3, isRaw: true, signal: this.#fetching.signal };
    setInterval(() => this.#tick(), TICK_SECONDS * 1000).unref();
    while (this.#stopTime === Infinity) {
      const usedSlots = this.#held.size + Math.max(0, this.#abandoned.size - MAX_ABANDONED);
      const count = Math.min(this.limits.concurrency - usedSlots, MAX_BATCH);
      if (count <= 0 || link.isBlocked) {
        await new Promise((resolve) => (this.#wake = () => resolve(undefined)));
        continue;
      }
      try {
        const { deliveries, gap } = await link.caller.call("Fetch", { consumer, count, wait: POLL_SECONDS }, options);
        if (gap) link.caller.warn(`consumer ${consumer} missed ${gap.count} events, because retention deleted them`);
        for (const delivery of deliveries) this.#receive(delivery);
      } catch (error) {
        if (!options.signal.aborted) throw error;
      }
    }
  }

  /** @param {number} seconds The time that running handlers get. */
  stop(seconds) {
    this.#stopTime = Math.min(this.#stopTime, now() + seconds);
    setTimeout(() => this.#fetching.abort(), GOODBYE_SECONDS * 1000).unref();
  }

  async drain() {
    while (this.#held.size > 0 && now() < this.#stopTime + GOODBYE_SECONDS) await sleep(TICK_SECONDS);
  }

  /** @param {number} offset @param {string} key @param {api.RejectRequestInput} [rejection] */
  finished(offset, key, rejection) {
    this.#abandoned.delete(key);
    const held = this.#running.get(offset);
    if (held?.key !== key) return;
    if (!rejection) void this.#report(held, "Acknowledge");
    else if (held.redelivery) {
      this.#held.delete(held);
      this.#running.delete(offset);
      this.#receive(held.redelivery, held.extendTime);
    } else if (now() >= this.#stopTime && !rejection.final) void this.#report(held, "ReleaseDeliveries");
    else void this.#report(held, "Reject", rejection);
  }

  /** @param {api.Delivery} delivery @param {number} [extendTime] Given if the delivery has been waiting. */
  #receive(delivery, extendTime) {
    const { event, token, count, acknowledgeTimeout } = delivery;
    if (!event) return;
    const { consumer } = this;
    // A cluster that cannot extend deliveries does not send their timeout.
    const interval = (acknowledgeTimeout || Infinity) / 3;
    const renewal = { mark: { offset: event.offset, token }, interval, extendTime: extendTime ?? now() + interval };
    // After an outage, an event can arrive again. The handler that is still running then answers for it.
    const running = this.#running.get(event.offset);
    // An interrupted handler probably fails because of the interruption, so only its success counts.
    if (running?.isAborted) running.redelivery = delivery;
    if (running) return void Object.assign(running, renewal);
    const [key, claim] = [`${consumer} ${event.offset} ${token}`, makeClaim()];
    const held = { ...renewal, key, claim, startTime: now(), isAborted: false };
    this.#held.add(held);
    this.#running.set(event.offset, held);
    if (this.#stopTime < Infinity) void this.#report(held, "ReleaseDeliveries");
    else this.link.port.postMessage({ kind: "start", key, claim, consumer, count, event });
  }

  #tick() {
    for (const held of this.#running.values()) {
      if (this.link.isBlocked && take(held.claim)) void this.#report(held, "ReleaseDeliveries");
      else if (now() >= this.#stopTime) this.#abort(held, "the runner is stopping");
      else if (held.isAborted && now() >= held.startTime + this.limits.maxTime + GOODBYE_SECONDS) this.#abandon(held);
      else if (now() >= held.startTime + this.limits.maxTime) {
        this.#abort(held, `it has taken longer than maxTime (${this.limits.maxTime} s)`);
      }
    }
    const due = [...this.#held].filter((held) => now() >= held.extendTime);
    while (due.length > 0) void this.#extend(due.splice(0, MAX_BATCH));
    this.#wake();
  }

  /** Frees the slot of a handler that may never return. @param {Held} held */
  #abandon(held) {
    const reason = `the handler ignored its signal and is still running after maxTime (${this.limits.maxTime} s)`;
    this.link.caller.warn(`consumer ${this.consumer} failed at offset ${held.mark.offset}: ${reason}`);
    this.finished(held.mark.offset, held.key, { reason });
    if (!take(held.claim)) this.#abandoned.add(held.key);
  }

  /** @param {Held[]} due */
  async #extend(due) {
    for (const held of due) held.extendTime = now() + held.interval;
    const request = { consumer: this.consumer, marks: due.map((held) => held.mark) };
    try {
      const { unknown } = await this.link.caller.call("ExtendDeliveries", request, { timeout: EXTEND_SECONDS });
      for (const { offset, token } of unknown) {
        const held = this.#running.get(offset);
        if (held?.mark.token === token) this.#abort(held, "its delivery has timed out");
      }
    } catch (error) {
      this.link.caller.warn(`cannot extend the deliveries of consumer ${this.consumer}: ${describe(error).message}`);
    }
  }

  /** @param {Held} held @param {string} why */
  #abort(held, why) {
    if (held.isAborted) return;
    held.isAborted = true;
    this.link.caller.warn(`interrupting consumer ${this.consumer} at offset ${held.mark.offset}: ${why}`);
    this.link.port.postMessage({ kind: "abort", key: held.key, why });
  }

  /**
   * Retries through an outage, because finished work would otherwise be done again.
   * @param {Held} held @param {"Acknowledge" | "Reject" | "ReleaseDeliveries"} method
   */
  async #report(held, method, fields = {}) {
    const { consumer, link } = this;
    this.#running.delete(held.mark.offset);
    await link.caller
      .call(method, { ...fields, consumer, marks: [held.mark] })
      .catch((error) => link.caller.warn(`cannot report on a delivery of consumer ${consumer}: ${error.message}`));
    this.#held.delete(held);
    this.#wake();
  }
}

module.exports = { Reader };
