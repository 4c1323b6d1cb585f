"use strict";
/** @import { ConnectionOptions } from "../.." */
const { methods } = require("../../api/schema");
const { CarillonError } = require("../errors");
const { decode } = require("../protobuf/decode");
const { encode } = require("../protobuf/encode");
const { warner } = require("../text");
const { milliseconds, sleep } = require("../time");
const { isLoopback, parseEndpoints } = require("./addresses");
const { Channel } = require("./channel");
const { readCredentials } = require("./credentials");
const { Members } = require("./members");

/** A node responds to `GetEndpoints` from memory within this time, however slow its disk is. */
const CHECK_SECONDS = 2;
/** A node waits for this long for a change of the members before it responds. */
const WATCH_SECONDS = 10;

/** The connections to a cluster. A call waits at each node, so that even an idle client knows the members. */
class Nodes {
  /** @type {Set<Channel>} */
  #channels = new Set();
  #watched = new Set();
  #isClosed = false;
  #credentials;

  /** @param {ConnectionOptions} options */
  constructor({ endpoints, onWarning, ...credentials }) {
    const addresses = parseEndpoints(endpoints);
    this.#credentials = readCredentials(credentials);
    if (this.#credentials.hasPlainToken && !addresses.every(isLoopback)) {
      throw new TypeError("sending a token to a remote node requires TLS: pass the CA certificate as 'authority'");
    }
    this.members = new Members(addresses, this.#credentials.hasPlainToken);
    this.warn = warner(onWarning);
  }

  /**
   * Starts a call at one node.
   * @param {string} address
   * @param {string} method
   * @param {(message: Buffer) => void} receive
   */
  open(address, method, receive, metadata = {}) {
    if (this.#isClosed) throw new Error("the client is closed");
    for (const one of this.members.states.keys()) if (!this.#watched.has(one)) void this.#watch(one);
    const token = this.#credentials.token();
    const headers = token ? { ...metadata, authorization: `Bearer ${token}` } : metadata;
    return this.#channel(address).open(methods[method].path, headers, receive);
  }

  /**
   * Makes one try of a unary call.
   * @param {string} address
   * @param {string} method
   * @param {Uint8Array} request
   * @param {{ seconds: number, metadata?: object, signal?: AbortSignal, isBackground?: boolean }} options
   */
  async send(address, method, request, { seconds, metadata, signal, isBackground }) {
    signal?.throwIfAborted();
    /** @type {Buffer} */
    let response = Buffer.alloc(0);
    const headers = { ...metadata, "grpc-timeout": `${Math.min(milliseconds(seconds), 99_999_999)}m` };
    const call = this.open(address, method, (message) => (response = message), headers);
    const abort = () => call.cancel(new CarillonError("CANCELLED", "the call was aborted"));
    const expire = () => call.cancel(new CarillonError("DEADLINE_EXCEEDED", `no response from ${address}`));
    // If the event loop was blocked, the response may be waiting to be read.
    const timer = setTimeout(() => setImmediate(expire), milliseconds(seconds + 0.1));
    if (isBackground) timer.unref();
    signal?.addEventListener("abort", abort);
    call.send(request);
    call.stream.end();
    const error = await call.ended;
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
    return { error, response, leader: call.headers["carillon-leader"] };
  }

  /** Sends later calls to a node over a new connection. @param {string} address */
  retire(address) {
    for (const channel of this.#channels) if (channel.address === address) channel.retire();
  }

  close() {
    this.#isClosed = true;
    for (const channel of this.#channels) channel.close();
  }

  /** @param {string} address */
  #channel(address) {
    for (const one of this.#channels) if (one.address === address && one.hasCapacity) return one;
    /** @type {Channel} */
    const channel = new Channel(address, this.#credentials.secureContext(), () => this.#channels.delete(channel));
    this.#channels.add(channel);
    return channel;
  }

  /** @param {string} address */
  async #watch(address) {
    this.#watched.add(address);
    for (let knownTag = "", failures = 0; !this.#isClosed && this.members.states.has(address); ) {
      try {
        const request = encode("GetEndpointsRequest", { knownTag });
        const options = { seconds: CHECK_SECONDS + (knownTag ? WATCH_SECONDS : 0), isBackground: true };
        const pause = sleep(WATCH_SECONDS / 2, { ref: false });
        const { error, response } = await this.send(address, "GetEndpoints", request, options);
        if (error) throw error;
        const endpoints = decode("Endpoints", response);
        this.members.answered(address, endpoints);
        // A node with too many waiting calls responds at once.
        if (endpoints.tag === knownTag) await pause;
        [knownTag, failures] = [endpoints.tag, 0];
      } catch (error) {
        const code = error instanceof CarillonError ? error.code : "UNAVAILABLE";
        // If a waiting call times out, only its connection may be broken. The next call decides.
        if (code !== "DEADLINE_EXCEEDED" || !knownTag) this.members.failed(address, code);
        knownTag = "";
        const isLasting = code === "UNIMPLEMENTED" || code === "UNAUTHENTICATED";
        await sleep(isLasting ? WATCH_SECONDS : Math.min(0.25 * ++failures, CHECK_SECONDS), { ref: false });
      }
    }
    this.#watched.delete(address);
    this.retire(address);
  }
}

module.exports = { Nodes };
