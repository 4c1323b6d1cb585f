"use strict";
// The protocol has no message that says that nothing is ready, and a heartbeat can overtake a grant because it
// bypasses the log. An idle worker therefore sends probes: progress reports for a lease that does not exist. Each one
// passes through the log and changes nothing, so its response shows that all earlier entries have been applied.

/**
 * One probe for each step that can precede a lease: the leader's current entry, its reaction to that entry (such as
 * starting a listener), the grant, and the reading of the payload.
 */
const PROBES = 4;
/** Only listeners do not follow from the log at once: the leader looks for their events every 10 ms. */
const LISTENER_SECONDS = 0.1;

/** Finds out whether the cluster has nothing ready for an idle worker. A lease or a new stream needs a new one. */
class Burst {
  /** The sequence number of the probe that is on its way, or 0. */
  sequence = 0;
  #answers = 0;
  #time = 0;

  get isOver() {
    return this.#answers >= PROBES;
  }

  /** Returns the next probe, if one is due. @param {string} session @param {number} sequence @param {number} now */
  probe(session, sequence, now) {
    if (this.sequence || now < this.#time) return undefined;
    this.sequence = sequence;
    return { sequence, progress: { execution: session, token: "1" } };
  }

  /** @param {number} retryDelay 0 unless the probe has to be repeated. @param {number} now */
  answered(retryDelay, now) {
    if (!retryDelay) this.#answers += 1;
    this.sequence = 0;
    this.#time = now + Math.max(retryDelay, this.#answers === 1 ? LISTENER_SECONDS : 0);
  }
}

module.exports = { Burst };
