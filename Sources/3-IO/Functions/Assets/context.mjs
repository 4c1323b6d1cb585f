// The argument of a JavaScript or TypeScript handler, built on the protocol that all handlers use.
// carillon-handler.d.ts describes it.
import fs from "node:fs";
import { format, types } from "node:util";

const { env } = process;
const EVENT_NAME = /^[\w-]+([.:][\w-]+)*$/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const MAX_DEPTH = 64;
// Before Node.js 21, JSON gives no access to a number's digits, so they pass through a marked string.
const MARK = `bigint${Math.random()}:`;

/** Like JSON.parse, but an integer beyond 2^53 becomes a bigint. */
function fromJSON(content) {
  const text = String(content);
  const mark = (token) => (/^-?\d+$/.test(token) && !Number.isSafeInteger(+token) ? `"${MARK}${token}"` : token);
  const marked = /\d{16}/.test(text) ? text.replace(STRING_OR_NUMBER, mark) : text;
  if (marked === text) return JSON.parse(text);
  const isMarked = (item) => typeof item === "string" && item.startsWith(MARK);
  return JSON.parse(marked, (_, item) => (isMarked(item) ? BigInt(item.slice(MARK.length)) : item));
}

/** Writes the whole text, and waits if the pipe is currently full. */
export function write(descriptor, text) {
  const bytes = Buffer.from(text);
  for (let done = 0; done < bytes.length; ) {
    try {
      done += fs.writeSync(descriptor, bytes, done);
    } catch (error) {
      if (error.code !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

/** Sends one line on descriptor 4. */
export function report(line) {
  write(4, `${toJSON(line, "a report")}\n`);
}

/** Like JSON.stringify, but passes each value that it would drop or turn into `null` or `{}` to `onLoss`. */
function encode(value, onLoss) {
  const [paths, depths] = [new Map(), new Map()];
  const text = JSON.stringify(value, function (key, given) {
    const item = types.isBoxedPrimitive(given) ? given.valueOf() : given;
    if (typeof item === "bigint") return MARK + item;
    const path = paths.has(this) ? `${paths.get(this)}/${key}` : "";
    const kind = item === null && this[key] instanceof Date ? "an invalid date" : unfitKind(item);
    if (kind) onLoss(`${path || "it"} is ${kind}`, item);
    if (typeof item === "object" && item !== null) {
      paths.set(item, path);
      depths.set(item, (depths.get(this) ?? 0) + 1);
      if (depths.get(item) > MAX_DEPTH) onLoss(`${path} is nested more than ${MAX_DEPTH} levels deep`);
    }
    // A lone surrogate, which truncating a string can leave, cannot be encoded in UTF-8.
    return typeof item === "string" ? Buffer.from(item).toString() : item;
  });
  return text?.replace(new RegExp(`"${MARK}(-?\\d+)"`, "g"), "$1");
}

function toJSON(value, what) {
  return encode(value, (problem) => {
    throw new TypeError(`${what} is not JSON serializable: ${problem}`);
  });
}

/** Omits the methods of an object, as JSON.stringify does. Any other loss is an error. */
export function resultToJSON(value) {
  if (types.isGeneratorObject(value)) throw new TypeError("it is a Generator, whose code has not run");
  return encode(value, (problem, item) => {
    if (item === value || !["function", "symbol"].includes(typeof item)) throw new TypeError(problem);
  });
}

function unfitKind(item) {
  if (typeof item === "number") return Number.isFinite(item) ? null : String(item);
  if (["function", "symbol"].includes(typeof item)) return `a ${typeof item}`;
  if (typeof item !== "object" || item === null || Array.isArray(item)) return null;
  if (item instanceof Promise) return "a promise: await it";
  if (item instanceof Error) return "an Error: throw it, or return its message";
  // Map, Set, RegExp, generators and the like keep their contents where JSON does not look.
  const tag = Object.prototype.toString.call(item).slice(8, -1);
  return tag !== "Object" && Object.keys(item).length === 0 ? `of type ${tag}` : null;
}

function readInput() {
  const bytes = fs.readFileSync(env.CARILLON_PAYLOAD);
  if ((env.CARILLON_CONTENT_TYPE ?? "application/json") !== "application/json") return { payload: bytes };
  const payload = bytes.length > 0 ? fromJSON(bytes) : {};
  // The execution records its event, but a requeue may have replaced the payload.
  const isEvent =
    env.CARILLON_EVENT &&
    ["EVENT", "REQUEUE"].includes(env.CARILLON_ORIGIN) &&
    ["event", "id", "offset", "time", "source"].every((key) => payload?.[key] !== undefined);
  if (!isEvent) return { payload };
  const { event: name, id, offset, time, source, key = "", payload_base64: base64 } = payload;
  const inner = base64 === undefined ? (payload.payload ?? {}) : Buffer.from(base64, "base64");
  const { count = 1, replayed = false, headers = {} } = payload;
  const event = { name, id, offset, time: new Date(time), source, key, count, replayed, headers, payload: inner };
  return { payload: inner, event };
}

function readFlow() {
  const items = env.CARILLON_CHILDREN ? fromJSON(fs.readFileSync(env.CARILLON_CHILDREN)) : [];
  const children = items.map(({ result_base64: base64, item_number, exit_code, ...child }) => ({
    ...child,
    itemNumber: item_number ?? 0,
    exitCode: exit_code ?? 0,
    result: base64 === undefined ? child.result : Buffer.from(base64, "base64"),
  }));
  const results = mapGroups(children, "step", (entries) =>
    entries.some((entry) => entry.host) ? mapGroups(entries, "host", resultOf) : resultOf(entries),
  );
  return {
    parent: env.CARILLON_PARENT ?? null,
    run: env.CARILLON_RUN ?? null,
    startedBy: env.CARILLON_STARTED_BY ?? null,
    startedByName: env.CARILLON_STARTED_BY_NAME ?? null,
    workspace: env.CARILLON_WORKSPACE ?? null,
    step: env.CARILLON_STEP ?? null,
    host: env.CARILLON_HOST,
    item: env.CARILLON_ITEM_JSON && fromJSON(env.CARILLON_ITEM_JSON),
    outcome: env.CARILLON_OUTCOME ?? null,
    children,
    results,
  };
}

/** Groups the entries by a member, and converts each group. Entries in which it is empty are omitted. */
function mapGroups(entries, member, convert) {
  // The object has no prototype, because a step or a host may have any name.
  const groups = Object.create(null);
  for (const entry of entries) if (entry[member]) (groups[entry[member]] ??= []).push(entry);
  for (const name of Object.keys(groups)) groups[name] = convert(groups[name]);
  return groups;
}

/** Returns the result of one step on one host, which is a list if the step ran for several items. */
function resultOf(entries) {
  const list = [];
  for (const { itemNumber, result } of entries) if (itemNumber) list[itemNumber - 1] = result;
  return list.length > 0 ? Array.from(list, (result) => result ?? null) : entries[0].result;
}

function readSecret(name) {
  if (!(env.CARILLON_SECRET_NAMES?.split(" ") ?? []).includes(name)) {
    throw new Error(`the job has no secret ${format("%o", name)}: add it to the job's "secrets"`);
  }
  return fs.readFileSync(`${env.CARILLON_SECRETS}/${name}`);
}

function seconds(value, method) {
  if (Number.isFinite(value) && value >= 0) return value;
  if (typeof value === "string" && /^(\d+(ms|[smhd]))+$/.test(value)) return value;
  throw new RangeError(`${method} takes a number of seconds or a text such as "10m", not ${format("%o", value)}`);
}

/** In a reused process, a context can outlive its attempt. It must then not report for another one. */
export function makeContext(signal, isCurrent) {
  const send = (line) => {
    if (isCurrent()) report(line);
  };
  const config = fs.readFileSync(env.CARILLON_CONFIG, "utf8");
  const date = (text) => (text ? new Date(text) : undefined);
  const printer = (descriptor) => (...values) => {
    if (isCurrent()) write(descriptor, `${format(...values)}\n`);
  };
  return {
    event: undefined,
    ...readInput(),
    ...readFlow(),
    config: config ? fromJSON(config) : {},
    execution: env.CARILLON_EXECUTION,
    job: env.CARILLON_JOB,
    attempt: Number(env.CARILLON_ATTEMPT),
    maxAttempts: Number(env.CARILLON_MAX_ATTEMPTS),
    isLastAttempt: env.CARILLON_IS_LAST_ATTEMPT === "1",
    lastError: env.CARILLON_LAST_ERROR ?? "",
    traceparent: env.TRACEPARENT ?? "",
    token: env.CARILLON_TOKEN,
    due: date(env.CARILLON_DUE),
    dueDate: env.CARILLON_DUE?.slice(0, 10),
    deadline: date(env.CARILLON_DEADLINE),
    signal,
    log: Object.assign(printer(1), { info: printer(1), warn: printer(2), error: printer(2) }),
    secret: (name) => readSecret(name).toString(),
    secretBytes: readSecret,
    progress(percent, message = "") {
      if (!(typeof percent === "number" && percent >= 0 && percent <= 100)) {
        throw new RangeError(`progress must be a number from 0 to 100, not ${format("%o", percent)}`);
      }
      send({ progress: percent, message: String(message) });
    },
    emit(name, payload, { key = "", notBefore } = {}) {
      if (typeof name !== "string" || !EVENT_NAME.test(name)) {
        throw new TypeError(
          `invalid event name ${format("%o", name)}: use letters, digits, '_' and '-', separated by dots or colons`,
        );
      }
      if (notBefore !== undefined && !(notBefore instanceof Date && Number.isFinite(notBefore.getTime()))) {
        throw new TypeError(`notBefore must be a Date, not ${format("%o", notBefore)}`);
      }
      const json = toJSON(payload, `the payload of ${name}`);
      send({ name, key: String(key), payload: json && fromJSON(json), not_before: notBefore?.toISOString() });
    },
    retryAfter: (duration) => send({ retry_after: seconds(duration, "retryAfter") }),
    noRetry: () => send({ final: true }),
    snooze: (duration) => send({ snooze: seconds(duration, "snooze") }),
    hold(duration, options = {}) {
      if (typeof options !== "object") {
        throw new TypeError("hold takes a number of seconds and an optional { scope, name }");
      }
      const { scope = "key", name = "" } = options;
      send({ hold: { scope, name: String(name), seconds: seconds(duration, "hold"), snooze: true } });
    },
  };
}
