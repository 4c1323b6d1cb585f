"use strict";
// The messages and the status of a gRPC call, as they appear in an HTTP/2 stream.
const querystring = require("node:querystring");
const { CarillonError } = require("../errors");
const { decode } = require("../protobuf/decode");

const PREFIX_BYTES = 5;
const MAX_RESPONSE_BYTES = 64 << 20;

/** @param {Uint8Array} message */
function frame(message) {
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

/** Returns a function that takes a stream's chunks. @param {(message: Buffer) => void} receive */
function unframer(receive) {
  /** @type {Buffer[]} */
  let chunks = [];
  let [size, needed] = [0, PREFIX_BYTES];
  return (/** @type {Buffer} */ chunk) => {
    chunks.push(chunk);
    size += chunk.length;
    while (size >= needed) {
      const bytes = chunks.length === 1 ? chunks[0] : Buffer.concat(chunks);
      const end = PREFIX_BYTES + bytes.readUInt32BE(1);
      if (bytes[0] !== 0 || end > MAX_RESPONSE_BYTES) throw new RangeError("the response is not valid gRPC");
      needed = end;
      if (size < end) return;
      [chunks, size, needed] = [[bytes.subarray(end)], size - end, PREFIX_BYTES];
      receive(bytes.subarray(PREFIX_BYTES, end));
    }
  };
}

/** Returns the error that a response reports, if any. @param {Record<string, any>} headers */
function errorOf(headers) {
  if (headers["grpc-status"] === "0") return undefined;
  if (headers["grpc-status"] === undefined) return errorOfProxy(headers);
  const message = querystring.unescape(headers["grpc-message"] ?? "");
  const error = new CarillonError(Number(headers["grpc-status"]), message);
  const status = decode("Status", Buffer.from(headers["grpc-status-details-bin"] ?? "", "base64"));
  for (const { typeUrl, value } of status.details) {
    const type = typeUrl.split(".").pop();
    if (type === "ErrorInfo") error.reason = decode(type, value).reason;
    if (type === "RetryInfo") error.retryAfter = decode(type, value).retryDelay ?? 0;
    if (type === "BadRequest") error.field = decode(type, value).fieldViolations[0]?.field ?? "";
  }
  return error;
}

/** @param {Record<string, any>} headers */
function errorOfProxy({ ":status": status = 200, "retry-after": after }) {
  const code = status === 401 ? "UNAUTHENTICATED" : status === 403 ? "PERMISSION_DENIED" : "UNAVAILABLE";
  const seconds = /^\d+$/.test(after) ? Number(after) : (Date.parse(after) - Date.now()) / 1000;
  const message = `the response has the HTTP status ${status}, but no gRPC status`;
  return new CarillonError(code, message, { retryAfter: seconds > 0 ? seconds : undefined });
}

module.exports = { frame, unframer, errorOf };
