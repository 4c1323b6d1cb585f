"use strict";
const { isIP } = require("node:net");

/** @param {string} text */
function isAddress(text) {
  const port = Number(/^(?:[\w.-]+|\[[\da-f:.]+\]):(\d{1,5})$/i.exec(text)?.[1]);
  return port > 0 && port < 65_536;
}

/** @param {string} address */
const isLoopback = (address) => /^(localhost|127(\.\d+){3}|\[::1\]):/.test(address);

/** Whether the address leads to the caller's own host. @param {string} address */
const isLocal = (address) => isLoopback(address) || /^(0\.0\.0\.0|\[::\]):/.test(address);

/** Returns the options with which a socket connects to an address. @param {string} address */
function targetOf(address) {
  const [host, port] = [address.replace(/^\[|\]?:\d+$/g, ""), Number(address.split(":").pop())];
  return { host, port, autoSelectFamily: true, servername: isIP(host) ? undefined : host };
}

/** @param {string | readonly string[]} endpoints */
function parseEndpoints(endpoints) {
  if (endpoints.length === 0) {
    throw new TypeError(
      `no endpoints given: pass { endpoints: "127.0.0.1:7601" }, set CARILLON_ENDPOINTS, or run 'clusterctl login'`,
    );
  }
  const addresses = (typeof endpoints === "string" ? endpoints.split(",") : endpoints).map((one) => one.trim());
  for (const address of addresses) {
    if (!isAddress(address)) throw new TypeError(`invalid address '${address}': use HOST:PORT, as for clusterctl`);
  }
  return [...new Set(addresses)];
}

module.exports = { isAddress, isLoopback, isLocal, parseEndpoints, targetOf };
