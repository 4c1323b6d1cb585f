"use strict";
// The logins that clusterd and `clusterctl login` save, and the search for the one that fits a server.
const { X509Certificate } = require("node:crypto");
const { existsSync, readFileSync } = require("node:fs");
const { join } = require("node:path");
const tls = require("node:tls");
const { CarillonError } = require("../errors");
const { describe } = require("../text");
const { milliseconds } = require("../time");
const { untracked } = require("../unawaited");
const { isAddress, targetOf } = require("./addresses");

/** A server must complete a handshake within this time. */
const HANDSHAKE_MILLISECONDS = 2000;

/** @typedef {{ endpoints: string[], token: string, authority?: string | null }} SavedLogin */
/** @typedef {{ endpoints: string[], token: string, secureContext: tls.SecureContext }} Login */

/** @param {any} item */
const isLogin = (item) =>
  item.endpoints.length > 0 &&
  item.endpoints.every((/** @type {unknown} */ one) => typeof one === "string" && isAddress(one)) &&
  typeof item.token === "string" &&
  /^[!-~]+$/.test(item.token) &&
  typeof (item.authority ?? "") === "string";

/** Returns the user's logins, newest first. Throws if their file is not usable. @returns {SavedLogin[]} */
function readLogins() {
  // A job has only the credentials that it is given. There, this variable holds the fencing token.
  if (!process.env.HOME || /^\d+$/.test(process.env.CARILLON_TOKEN ?? "")) return [];
  const path = join(process.env.HOME, ".config/carillon/logins.json");
  // This is also false if HOME is the private directory of another user, as after `su`.
  if (!existsSync(path)) return [];
  let text;
  try {
    text = readFileSync(path, "utf8");
  } catch (cause) {
    throw new Error(`cannot read ${path}: ${describe(cause).message}; fix its permissions, or pass a token`, { cause });
  }
  try {
    const items = JSON.parse(text);
    if (items.every(isLogin)) return items;
  } catch {
    // The parser's error may quote a token.
  }
  throw new Error(`${path} is damaged: delete the file, and run 'clusterctl login' again`);
}

/** @param {string | Buffer} pem */
const certificates = (pem) =>
  (String(pem).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).map((one) =>
    new X509Certificate(one).toString(),
  );

/**
 * Returns the logins to try at an address, beginning with those that list it.
 * @param {string} address
 * @param {() => string | Buffer | undefined} authority If the caller has named CA certificates, only those that
 *   the login has too are trusted.
 * @param {(text: string) => void} warn
 * @returns {Login[]}
 */
function candidates(address, authority, warn) {
  let logins, pem, named;
  try {
    logins = readLogins();
    pem = logins.length > 0 && authority();
    named = pem ? certificates(pem) : undefined;
  } catch (error) {
    // The files were usable when the client was created, and a worker must not end because of them.
    warn(`no saved login is used: ${describe(error).message}`);
    return [];
  }
  const lists = (/** @type {SavedLogin} */ login) => Number(login.endpoints.includes(address));
  /** @type {Map<string, Login>} */
  const found = new Map();
  for (const login of logins.sort((one, other) => lists(other) - lists(one))) {
    if (!login.authority) continue;
    /** @type {string[]} */
    let own = [];
    try {
      own = certificates(readFileSync(login.authority));
    } catch {
      // This is reported below, like a file without certificates.
    }
    if (own.length === 0 && lists(login)) {
      warn(
        `the saved login for ${address} is not used, because its CA certificate ${login.authority} ` +
          "is missing or damaged: run 'clusterctl login' again",
      );
    }
    const ca = own.filter((one) => named?.includes(one) ?? true).join("");
    if (ca && !found.has(ca)) found.set(ca, { ...login, secureContext: tls.createSecureContext({ ca }) });
  }
  return [...found.values()];
}

/**
 * Makes a handshake, which does not keep the process alive, and sends nothing else.
 * @param {string} address
 * @param {tls.SecureContext} secureContext
 * @returns {Promise<"proved" | "other CA" | "no TLS">} Rejects if the server gives no answer.
 */
function handshake(address, secureContext) {
  return new Promise((resolve, reject) => {
    // The connection that carries the token checks the name, and explains a mismatch.
    const checks = { rejectUnauthorized: false, checkServerIdentity: () => undefined };
    const socket = tls.connect({ ...targetOf(address), ...checks, secureContext, ALPNProtocols: ["h2"] }).unref();
    let isConnected = false;
    const fail = (/** @type {string} */ why) => {
      reject(new CarillonError("UNAVAILABLE", `cannot reach ${address}: ${why}`));
      socket.destroy();
    };
    // If the event loop was blocked, the response may be waiting to be read.
    const timer = setTimeout(() => setImmediate(fail, "timed out"), HANDSHAKE_MILLISECONDS).unref();
    socket.on("connect", () => (isConnected = true)).on("close", () => clearTimeout(timer));
    socket.on("error", (error) => (isConnected ? resolve("no TLS") : fail(error.message || error.code)));
    socket.on("secureConnect", () => {
      resolve(socket.authorized ? "proved" : "other CA");
      socket.destroy();
    });
  });
}

/**
 * Returns the first login whose CA the server proves. Throws an outage if the server gives no answer.
 * @param {string} address
 * @param {Login[]} logins
 * @param {(text: string) => void} warn
 */
async function search(address, logins, warn) {
  for (const login of logins) {
    const result = await handshake(address, login.secureContext);
    if (result === "proved") return login;
    if (result === "no TLS") return undefined;
  }
  if (logins[0].endpoints.includes(address)) {
    warn(
      `the saved login for ${address} is not used, because its CA has not signed that server's certificate: ` +
        "if the cluster is a new one, run 'clusterctl login'",
    );
  }
  return undefined;
}

/** Chooses the login of one client. The choice is final, so that no other server can downgrade its connections. */
class LoginFinder {
  /** @type {Login | undefined} */
  chosen;
  /** The running search at each address. @type {Map<string, Promise<CarillonError | undefined>>} */
  #searches = new Map();

  /**
   * @param {() => string | Buffer | undefined} authority
   * @param {(text: string) => void} warn
   * @param {() => void} onChoice
   */
  constructor(authority, warn, onChoice) {
    readLogins(); // Reports a damaged file now.
    this.authority = authority;
    this.warn = warn;
    this.onChoice = onChoice;
  }

  /**
   * Chooses a login if one fits the server. Returns nothing if there is no login to try.
   * @param {string} address
   * @param {import("./nodes").TryOptions} options
   * @returns {Promise<CarillonError | undefined> | undefined} The outage, if the server gives no answer.
   */
  find(address, { seconds, signal, isBackground }) {
    if (!this.#searches.has(address)) {
      const logins = candidates(address, this.authority, this.warn);
      if (logins.length === 0) return undefined;
      this.#searches.set(address, untracked(() => this.#search(address, logins)));
    }
    return new Promise((resolve) => {
      const end = (/** @type {CarillonError | undefined} */ error) => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", abort);
        resolve(error);
      };
      const abort = () => end(new CarillonError("CANCELLED", "the call was aborted"));
      const expire = () => end(new CarillonError("DEADLINE_EXCEEDED", `no response from ${address}`));
      const timer = setTimeout(expire, milliseconds(seconds));
      if (isBackground) timer.unref();
      signal?.addEventListener("abort", abort);
      void this.#searches.get(address)?.then(end);
    });
  }

  /** @param {string} address @param {Login[]} logins */
  async #search(address, logins) {
    try {
      const login = await search(address, logins, this.warn);
      if (login && !this.chosen) {
        this.chosen = login;
        this.onChoice();
      }
      return undefined;
    } catch (error) {
      return /** @type {CarillonError} */ (error);
    } finally {
      this.#searches.delete(address);
    }
  }
}

module.exports = { LoginFinder, readLogins };
