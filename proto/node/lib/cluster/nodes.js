"use strict";
/** @import { ConnectionOptions } from "../.." */
const { methods } = require("../../api/schema");
const { CarillonError } = require("../errors");
const { decode } = require("../protobuf/decode");
const { encode } = require("../protobuf/encode");
const { warner } = require("../text");
const { milliseconds, now, sleep } = require("../time");
const { untracked } = require("../unawaited");
const { isLoopback, parseEndpoints } = require("./addresses");
const { Channel } = require("./channel");
const { readCredentials } = require("./credentials");
const { LoginFinder, readLogins } = require("./logins");
const { LASTING, Members } = require("./members");

/** A node responds to `GetEndpoints` from memory within this time, however slow its disk is. */
const CHECK_SECONDS = 2;
/** A node waits for this long for a change of the members before it responds. */
const WATCH_SECONDS = 10;

/** @typedef {{ seconds: number, metadata?: object, signal?: AbortSignal, isBackground?: boolean }} TryOptions */

/** The connections to a cluster. A call waits at each node, so that even an idle client knows the members. */
class Nodes {
  /** @type {Set<Channel>} */
  #channels = new Set();
  #watched = new Set();
  #isClosed = false;
  #credentials;
  #logins;

  /** @param {ConnectionOptions} options */
  constructor({ endpoints, onWarning, ...credentials }) {
    const addresses = parseEndpoints(endpoints ?? (process.env.CARILLON_ENDPOINTS || readLogins()[0]?.endpoints) ?? "");
    this.#credentials = readCredentials(credentials);
    if (this.#credentials.hasPlainToken && !addresses.every(isLoopback)) {
      throw new TypeError("sending a token to a remote node requires TLS: pass the CA certificate as 'authority'");
    }
    this.warn = warner(onWarning);
    this.members = new Members(addresses, this.#credentials.hasPlainToken, this.warn);
    const reconnect = () => this.#channels.forEach((channel) => channel.retire());
    const { mayUseLogin, authority } = this.#credentials;
    if (mayUseLogin) this.#logins = new LoginFinder(authority, this.warn, reconnect);
  }

  /**
   * Starts a call at one node. Throws if the address is a learned one that does not prove its cluster.
   * @param {string} address
   * @param {string} method
   * @param {(message: Buffer) => void} receive
   */
  async open(address, method, receive) {
    const searching = this.#findLogin(address, { seconds: CHECK_SECONDS });
    const outage = searching && (await searching);
    if (outage) throw outage;
    const channel = this.#channel(address);
    const { error } = this.#needsProof(channel) ? await this.#prove(channel, { seconds: CHECK_SECONDS }) : {};
    if (error) throw error;
    return channel.open(methods[method].path, this.#authorized(channel), receive);
  }

  /**
   * Makes one try of a unary call.
   * @param {string} address
   * @param {string} method
   * @param {Uint8Array} request
   * @param {TryOptions} options
   * @returns {Promise<{ error?: CarillonError, response: Buffer, leader: string, proofCode?: string }>}
   */
  async send(address, method, request, options) {
    options.signal?.throwIfAborted();
    let { seconds } = options;
    const deadline = now() + seconds;
    const searching = this.#findLogin(address, options);
    if (searching) {
      const error = await searching;
      if (error) return { error, response: Buffer.alloc(0), leader: "" };
      seconds = Math.max(deadline - now(), 0.001);
    }
    const channel = this.#channel(address);
    if (this.#needsProof(channel)) {
      const failure = await this.#prove(channel, options);
      if (failure.error) return { ...failure, response: Buffer.alloc(0), leader: "" };
      seconds = Math.max(deadline - now(), 0.001);
    }
    const metadata = this.#authorized(channel, options.metadata);
    return this.#unary(channel, method, request, { ...options, seconds, metadata });
  }

  /**
   * Before a new connection to a given address, chooses a saved login if one fits the server.
   * @param {string} address
   * @param {TryOptions} options
   */
  #findLogin(address, options) {
    if (this.#isClosed || !this.#logins || this.#logins.chosen) return undefined;
    const isConnected = [...this.#channels].some((one) => one.address === address && one.isOpen);
    return isConnected || !this.members.given.includes(address) ? undefined : this.#logins.find(address, options);
  }

  /** @param {Channel} channel */
  #authorized(channel, metadata = {}) {
    const token = channel.loginToken || this.#credentials.token();
    return token ? { ...metadata, authorization: `Bearer ${token}` } : metadata;
  }

  /** @param {Channel} channel */
  #needsProof(channel) {
    return !channel.isProved && !this.members.given.includes(channel.address);
  }

  /**
   * Asks for the cluster's ID without the token. A stranger's error is reported as an outage.
   * @param {Channel} channel
   * @param {TryOptions} options
   * @returns {Promise<{ error?: CarillonError, proofCode?: string }>}
   */
  async #prove(channel, options) {
    const { address } = channel;
    const probe = { ...options, metadata: { "carillon-identify": "1" } };
    const { error, response } = await this.#unary(channel, "GetEndpoints", Buffer.alloc(0), probe);
    if (error && options.signal?.aborted) return { error };
    if (error) this.members.failed(address, error.code, true);
    else channel.isProved = this.members.identify(address, clusterOf(response));
    if (!error && channel.isProved && channel.isOpen) return {};
    const unproved = new CarillonError("UNAVAILABLE", `${address} has not proved its cluster's ID`);
    return { error: error?.isOutage ? error : unproved, proofCode: error?.code ?? "OK" };
  }

  /** @param {Channel} channel @param {string} method @param {Uint8Array} request @param {TryOptions} options */
  async #unary(channel, method, request, { seconds, metadata, signal, isBackground }) {
    signal?.throwIfAborted();
    const { address } = channel;
    /** @type {Buffer} */
    let response = Buffer.alloc(0);
    const headers = { ...metadata, "grpc-timeout": `${Math.min(milliseconds(seconds), 99_999_999)}m` };
    const call = channel.open(methods[method].path, headers, (message) => (response = message));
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
    if (this.#isClosed) throw new Error("the client is closed");
    for (const one of this.members.states.keys()) if (!this.#watched.has(one)) void untracked(() => this.#watch(one));
    for (const one of this.#channels) if (one.address === address && one.hasCapacity) return one;
    const login = this.#logins?.chosen;
    const secureContext = login?.secureContext ?? this.#credentials.secureContext();
    /** @type {Channel} */
    const channel = new Channel(address, secureContext, () => this.#channels.delete(channel));
    channel.loginToken = login?.token ?? "";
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
        const { error, response, proofCode } = await this.send(address, "GetEndpoints", request, options);
        if (proofCode === "OK" || proofCode === "UNAUTHENTICATED" || proofCode === "UNIMPLEMENTED") {
          knownTag = "";
          await sleep(proofCode === "OK" ? WATCH_SECONDS / 2 : WATCH_SECONDS, { ref: false });
          continue;
        }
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
        const isLasting = LASTING.includes(code);
        await sleep(isLasting ? WATCH_SECONDS : Math.min(0.25 * ++failures, CHECK_SECONDS), { ref: false });
      }
    }
    this.#watched.delete(address);
    this.retire(address);
  }
}

/** Returns the cluster ID in a response, which may come from any server. @param {Buffer} response */
function clusterOf(response) {
  try {
    return decode("Endpoints", response).cluster;
  } catch {
    return "";
  }
}

module.exports = { Nodes };
