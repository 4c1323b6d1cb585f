"use strict";
/** @import { Methods } from "../../api" */
/** @import { RetryOptions } from "../types" */
const { methods } = require("../../api/schema");
const { CarillonError } = require("../errors");
const { decode } = require("../protobuf/decode");
const { encode } = require("../protobuf/encode");
const { backoff, now, sleep } = require("../time");
const { Gate } = require("./gate");
const { Nodes } = require("./nodes");

/** The time after which a call tries the next node. It doubles with each timeout, for slow clusters. */
const FIRST_PATIENCE = 2;
/** Shorter outages, such as an election, are not logged. */
const QUIET_OUTAGE = 2;
/** After an outage, the leader is not preferred for this long, because it may be out of our reach. */
const DISTRUST_SECONDS = 15;

/** Makes unary calls, and retries them on other nodes. */
class Caller extends Nodes {
  // Long polls have their own limit, so that they cannot hold up other calls.
  #calls = new Gate(200);
  #polls = new Gate(1000);
  #outageTime = -Infinity;

  /**
   * @template {keyof Methods} M
   * @param {M} method
   * @param {Methods[M][0]} request
   * @param {RetryOptions} options
   * @returns {Promise<Methods[M][1]>}
   */
  async call(method, request, { timeout = Infinity, poll = 0, metadata, signal, isSorted, isRaw, mayOmitKey } = {}) {
    const body = encode(methods[method].request, request, isSorted);
    const start = now();
    const left = () => start + timeout - now();
    let [patience, address] = [FIRST_PATIENCE + poll, ""];
    let hasOmittedKey = false;
    const tryOnce = () => {
      if (left() <= 0) throw new CarillonError("DEADLINE_EXCEEDED", `${method} timed out after ${timeout} s`);
      address = this.members.preferred;
      return this.send(address, method, body, { seconds: Math.min(patience, left()), metadata, signal });
    };
    for (let failures = 0; ; failures += 1) {
      const { error, response, leader } = await (poll ? this.#polls : this.#calls).run(tryOnce, signal);
      if (!error) {
        if (now() > this.#outageTime + DISTRUST_SECONDS) this.members.follow(leader);
        return decode(methods[method].response, response, isRaw);
      }
      signal?.throwIfAborted();
      if (error.isOutage) {
        this.members.avoid(address);
        this.#outageTime = now();
        // The write may have taken effect, so it can be repeated only with its key.
        if (hasOmittedKey) throw error;
        mayOmitKey = false;
      } else if (error.reason === "IDEMPOTENCY_WINDOW_FULL" && mayOmitKey) {
        this.warn(
          "the cluster's table of idempotency keys is full, so writes are not retried in an outage: " +
            "pass idempotencyTTL with your own keys, or raise the setting idempotency_keys",
        );
        metadata = metadata?.traceparent ? { traceparent: metadata.traceparent } : {};
        [hasOmittedKey, mayOmitKey, patience] = [true, false, timeout];
        continue;
      } else if (error.retryAfter === undefined) throw error;
      if (error.code === "DEADLINE_EXCEEDED") patience = Math.min(patience * 2, 60 + poll);
      // Clients that were rejected together must not return together.
      const pause = Math.max((error.retryAfter ?? 0) * (1 + Math.random() / 4), backoff(failures));
      // A try that has no time to complete would only replace this error with a timeout.
      if (pause + (error.isOutage ? 0.05 : 0.5) >= left()) throw error;
      if (now() - start >= QUIET_OUTAGE + poll) this.warn(`waiting for the cluster: ${error.message}`);
      await sleep(pause, { signal });
    }
  }
}

module.exports = { Caller, QUIET_OUTAGE };
