"use strict";
/** @import { ConnectionOptions } from "../.." */
const { readFileSync } = require("node:fs");
const { createSecureContext } = require("node:tls");
const { rejectUnknown } = require("../errors");

/**
 * Returns a function that reads a value anew. While its file is being replaced, the last value is used.
 * @template T
 * @param {() => T} read
 */
function renewing(read) {
  let value = read();
  return () => {
    try {
      return (value = read() || value);
    } catch {
      return value;
    }
  };
}

/** @param {string | undefined} source A path, or the PEM text itself. */
const pem = (source) => (source && !source.includes("-----BEGIN") ? readFileSync(source) : source || undefined);

/** @param {string} token */
function checked(token) {
  if (/^[!-~]*$/.test(token)) return token;
  throw new TypeError(
    "invalid token: use the single ASCII word that 'clusterctl access grant NAME ROLE -o name' prints",
  );
}

/** @param {ConnectionOptions} options */
function readCredentials({
  authority = process.env.CARILLON_TLS_AUTHORITY,
  certificate = process.env.CARILLON_TLS_CERTIFICATE,
  key = process.env.CARILLON_TLS_KEY,
  tls: wantsTLS,
  // Inside a handler's process, this variable holds the fencing token, which is a number.
  token = process.env.CARILLON_TOKEN?.replace(/^\d+$/, "") ?? "",
  tokenFile,
  ...rest
}) {
  rejectUnknown(rest);
  if (Boolean(certificate) !== Boolean(key)) throw new TypeError("certificate and key must be given together");
  const tls = wantsTLS ?? Boolean(authority || certificate);
  return {
    mayUseLogin: !token && !tokenFile && !certificate && wantsTLS !== false,
    authority: () => pem(authority),
    hasPlainToken: Boolean(token || tokenFile) && !tls,
    token: renewing(() => checked((tokenFile ? readFileSync(tokenFile, "utf8") : token).trim())),
    secureContext: renewing(() =>
      tls ? createSecureContext({ ca: pem(authority), cert: pem(certificate), key: pem(key) }) : undefined,
    ),
  };
}

module.exports = { readCredentials };
