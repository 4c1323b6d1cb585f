"use strict";
/** @import * as api from "../../api" */
const { isAddress, isLocal, isLoopback } = require("./addresses");

const MAX_LEARNED = 64;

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

  /** @param {string[]} given @param {boolean} isLocalOnly Whether a token would travel without TLS. */
  constructor(given, isLocalOnly) {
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

  /** @param {string} address @param {api.Endpoints} response */
  answered(address, { cluster, configurationIndex, addresses, healthy }) {
    if (cluster !== this.#cluster) {
      // The given addresses decide which cluster is meant. But if both clusters have been seen running,
      // an address was reassigned, and the client keeps its members.
      const hasMembers = this.#cluster && this.#members().some((one) => one !== address);
      if (hasMembers || !this.given.includes(address) || this.states.get(address) === "foreign") {
        return this.#set(address, "foreign");
      }
      [this.#cluster, this.#index] = [cluster, 0];
      this.#keep([]);
    }
    if (configurationIndex >= this.#index) {
      const named = addresses.filter((one) => this.#admits(one));
      if (healthy) this.#index = configurationIndex;
      // A node that is cut off may have an outdated list, so it cannot remove a member.
      this.#keep(healthy ? named : [...this.states.keys(), ...named]);
    }
    this.#set(address, healthy ? "healthy" : "unhealthy");
  }

  /** @param {string} address @param {string} code */
  failed(address, code) {
    if (this.states.get(address) === "foreign") return;
    if (code === "UNIMPLEMENTED") this.#set(address, "healthy"); // The node is older than release 0.5.0.
    else if (code === "UNAUTHENTICATED" && this.#members().includes(address)) this.#set(address, "refusing");
    else this.#set(address, code === "DEADLINE_EXCEEDED" ? "silent" : "down");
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
    if (isLocal(address) && !this.given.some(isLocal)) return false;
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

module.exports = { Members };
