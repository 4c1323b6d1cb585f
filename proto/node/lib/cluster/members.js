"use strict";
/** @import * as api from "../../api" */
const { isAddress, isLocal, isLoopback } = require("./addresses");

const MAX_LEARNED = 64;
/** The errors that a repeated `GetEndpoints` would return too. */
const LASTING = ["UNIMPLEMENTED", "UNAUTHENTICATED"];

/**
 * A recovery keeps the second half of the ID, and raises the number in its first characters.
 * @param {string} id
 * @param {string} old
 */
const continues = (id, old) => id.length === 26 && id.slice(13) === old.slice(13) && id.slice(0, 5) > old.slice(0, 5);

/**
 * "refusing" is a member that no longer accepts our credentials, and "foreign" a node of another cluster.
 * @typedef {"unchecked" | "healthy" | "unhealthy" | "refusing" | "down" | "silent" | "foreign"} State
 */

/** What a client knows about each address of its cluster, and the rules for choosing one. */
class Members {
  /** @type {Map<string, State>} */
  states = new Map();
  #cluster = "";
  #index = 0;
  /** @type {Map<string, string>} */
  #lastWarnings = new Map();

  /**
   * @param {string[]} given
   * @param {boolean} isLocalOnly Whether a token would travel without TLS.
   * @param {(text: string) => void} warn
   */
  constructor(given, isLocalOnly, warn) {
    this.warn = warn;
    this.given = given;
    this.isLocalOnly = isLocalOnly;
    this.preferred = given[0];
    this.#keep([]);
  }

  /** A learned address must first prove that it is reachable and belongs to this cluster. */
  usable() {
    const members = this.#members();
    if (members.length === 0) return this.given;
    const hasHealthy = this.#having("healthy").length > 0;
    return [...this.states].flatMap(([address, state]) => {
      const isProven = hasHealthy ? state === "healthy" : members.includes(address);
      const isWorthTrying = hasHealthy ? state === "unchecked" : state !== "foreign";
      return isProven || (isWorthTrying && this.given.includes(address)) ? [address] : [];
    });
  }

  /** Whether a stream at this address should continue on a healthy node. @param {string} address */
  shouldLeave(address) {
    const isBad = ["unhealthy", "silent", "foreign", undefined].includes(this.states.get(address));
    return isBad && this.#having("healthy").length > 0;
  }

  /** Prefers the leader if it is a given endpoint. Any other node forwards calls. @param {string} leader */
  follow(leader) {
    const isOther = leader !== this.preferred && this.given.includes(leader);
    if (isOther && this.usable().includes(leader)) this.preferred = leader;
  }

  /** @param {string} address */
  avoid(address) {
    const usable = this.usable();
    if (this.preferred === address) this.preferred = usable[(usable.indexOf(address) + 1) % usable.length];
  }

  /**
   * Records the cluster ID that a node has named. Returns whether that is the client's cluster.
   * @param {string} address
   * @param {string} cluster
   */
  identify(address, cluster) {
    const [old, state] = [this.#cluster, this.states.get(address)];
    if (!state) return false;
    if (cluster !== old) {
      // The given addresses decide which cluster is meant. But if both clusters have been seen running,
      // an address was reassigned, and the client keeps its members.
      const isOther = (/** @type {string} */ one) => one !== address;
      const isReassigned = state === "foreign" || this.#members().some(isOther);
      const decides = this.given.includes(address) && !(old && isReassigned);
      if (!decides && (this.#having("healthy").some(isOther) || !continues(cluster, old))) {
        this.#report(address, `is ignored, because it belongs to cluster ${cluster} instead of ${old}`);
        this.#set(address, "foreign");
        return false;
      }
      if (old) this.#report(address, `now leads to cluster ${cluster}, which replaces ${old}`);
      [this.#cluster, this.#index] = [cluster, 0];
      this.#keep([address]);
    }
    this.#lastWarnings.delete(address);
    this.#set(address, state === "foreign" ? "down" : state);
    return true;
  }

  /** @param {string} address @param {api.Endpoints} response */
  answered(address, { cluster, configurationIndex, addresses, healthy }) {
    if (!this.identify(address, cluster)) return;
    if (configurationIndex >= this.#index) {
      const named = addresses.filter((one) => this.#admits(one));
      if (healthy) this.#index = configurationIndex;
      // A node that is cut off may have an outdated list, so it cannot remove a member.
      this.#keep(healthy ? named : [...this.states.keys(), ...named]);
    }
    this.#set(address, healthy ? "healthy" : "unhealthy");
  }

  /** @param {string} address @param {string} code */
  failed(address, code, isProof = false) {
    if (isProof && LASTING.includes(code)) {
      this.#report(address, `is ignored, because it cannot prove that it belongs to cluster ${this.#cluster}`);
    }
    if (this.states.get(address) === "foreign") return;
    if (code === "UNAUTHENTICATED" && this.#members().includes(address)) this.#set(address, "refusing");
    else this.#set(address, code === "DEADLINE_EXCEEDED" ? "silent" : "down");
  }

  /** @param {string} address @param {string} predicate */
  #report(address, predicate) {
    for (const one of this.#lastWarnings.keys()) if (!this.states.has(one)) this.#lastWarnings.delete(one);
    if (this.#lastWarnings.get(address) === predicate) return;
    this.#lastWarnings.set(address, predicate);
    this.warn(`the address ${address} ${predicate.slice(0, 200)}`);
  }

  /** @param {State[]} wanted */
  #having(...wanted) {
    return [...this.states].filter(([, state]) => wanted.includes(state)).map(([address]) => address);
  }

  #members() {
    return this.#having("healthy", "unhealthy", "refusing");
  }

  /** @param {string} address */
  #admits(address) {
    if (!this.#cluster || (isLocal(address) && !this.given.some(isLocal))) return false;
    return isAddress(address) && (isLoopback(address) || !this.isLocalOnly);
  }

  /** @param {string[]} learned */
  #keep(learned) {
    const addresses = [...new Set([...this.given, ...learned])].slice(0, this.given.length + MAX_LEARNED);
    this.states = new Map(addresses.map((one) => [one, this.states.get(one) ?? "unchecked"]));
  }

  /** @param {string} address @param {State} state */
  #set(address, state) {
    const hasReturned = state === "healthy" && this.states.get(address) !== state && this.given.includes(address);
    if (hasReturned && !this.given.includes(this.preferred)) this.preferred = address;
    if (this.states.has(address)) this.states.set(address, state);
    if (!this.usable().includes(this.preferred)) this.avoid(this.preferred);
  }
}

module.exports = { LASTING, Members };
