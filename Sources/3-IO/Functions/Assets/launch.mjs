// Calls the function of a JavaScript or TypeScript handler, and reports the outcome.
//
//   node launch.mjs ROOT FILE NAME OWN [COMPILED]
//
// COMPILED is the directory that compile.mjs wrote to. Without it, a TypeScript file is compiled into OWN.
import { AsyncResource } from "node:async_hooks";
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { format, inspect } from "node:util";
import { SourceError, compile, missingExport, locationOf } from "./compile.mjs";
import { makeContext, report, resultToJSON, write } from "./context.mjs";
import { Work, finishWrites, idle } from "./unawaited.mjs";

const [given, file, name, own, compiled] = process.argv.splice(2);
const root = fs.realpathSync(given);
const here = path.dirname(fileURLToPath(import.meta.url));
// The directories to clear between attempts, if the process is reused.
const reusedDirectories = JSON.parse(process.env.CARILLON_REUSE ?? "null");
const exit = process.exit.bind(process);
let isOver = false;
let maxUnawaitedSeconds;
let cancellation = new AbortController();

function end(status) {
  isOver = true;
  exit(status);
}

function reportFailure(message, details = message) {
  write(2, `${details.replaceAll(`${pathToFileURL(root).href}/`, "").replaceAll(`${root}/`, "")}\n`);
  report({ error: message.slice(0, 4000).replaceAll("\0", "") });
}

function fail(error) {
  if (error instanceof SourceError) {
    reportFailure(error.message);
  } else {
    const details = inspect(error).split("\n").filter((line) => !isOwnFrame(line));
    reportFailure(messageOf(error), details.join("\n"));
  }
  end(1);
}

function isOwnFrame(line) {
  // The last frame may open the list of the error's properties.
  if (!/^\s+at /.test(line) || line.endsWith("{")) return false;
  return line.includes(`${here}/`) || /node:(internal|async_hooks)/.test(line);
}

function messageOf(error) {
  if (typeof error?.message === "string" && error.message) return error.message;
  // A connection that fails at several addresses has a message only in each of its errors.
  if (error?.errors?.length) return error.errors.map(messageOf).join("; ");
  return error instanceof Error ? error.name : format("%s", error) || "the handler threw an empty string";
}

/** Returns an error about the function as a whole, located at its declaration. */
function mistake(text) {
  const word = name.replace(/\W/g, "\\$&");
  const declaration = new RegExp(
    name === "default"
      ? "export\\s+default|as\\s+default|module\\.exports\\s*="
      : `(function[\\s*]+|(const|let|var)\\s+|exports\\.|^\\s*(async\\s+)?)${word}\\s*[(=:<]`,
  );
  return new SourceError(`${locationOf(root, file, (line) => declaration.test(line))}: ${text}`);
}

/** Adds the file and line to a load error, because Node's message lacks them. */
function locate(error, url) {
  if (!(error instanceof Error)) return error;
  const message = error.message.split("\n")[0];
  const importer = /imported from (.*)$/.exec(message)?.[1] ?? error.requireStack?.[0];
  if (importer?.startsWith(`${root}/`)) {
    const wanted = /'(.*?)'/.exec(message)?.[1] ?? "";
    const last = wanted.startsWith("/") ? path.basename(wanted) : wanted;
    const isImport = (line) => /\b(import|from|require)\b.*["'`]/.test(line) && line.includes(last);
    const location = locationOf(root, path.relative(root, importer), isImport);
    const text = message.replace(/ imported from .*$/, "").replaceAll(`${root}/`, "");
    return new SourceError(`${location}: ${text}`);
  }
  if (!(error instanceof SyntaxError)) return error;
  const marked = /^(?:file:\/\/)?(\/.*):(\d+)$/m;
  let found = marked.exec(error.stack);
  if (!found && !error.stack.includes(`${root}/`)) {
    // Node prints the location in an ES module only if nothing catches the error. No code runs before it.
    const probe = ["--input-type=module", "-e", `import ${JSON.stringify(url)}`];
    found = marked.exec(spawnSync(process.execPath, probe, { encoding: "utf8", timeout: 30_000 }).stderr);
  }
  if (!found) return error;
  const source = fs.existsSync(found[1]) ? found[1] : decodeURIComponent(found[1]);
  return new SourceError(`${path.relative(root, source)}:${found[2]}: ${message}`);
}

function importFile(source) {
  const url = pathToFileURL(source).href;
  return import(url).catch((error) => Promise.reject(locate(error, url)));
}

function importCompiled() {
  if (compiled) return importFile(`${compiled}/handler.mjs`);
  fs.mkdirSync(own, { recursive: true });
  compile(root, file, own);
  return importFile(`${own}/handler.mjs`);
}

/** Before version 22, Node reads `export` in a `.js` file only if a package.json says so. */
function retryAsModule(error) {
  const isModule = /: (Unexpected token 'export'|Cannot use import statement outside)/.test(error?.message);
  if (!isModule || !error.message.startsWith(`${file}:`)) throw error;
  if (!spawnSync("esbuild", ["--version"]).error) return importCompiled();
  throw new SourceError(`${error.message}; this version of Node needs the extension .mjs for an ES module`);
}

async function load() {
  const exported = /\.[mc]?ts$/.test(file)
    ? await importCompiled()
    : await importFile(path.join(root, file)).catch(retryAsModule);
  const ownLimit = exported.maxUnawaitedSeconds ?? exported.default?.maxUnawaitedSeconds;
  maxUnawaitedSeconds = process.env.CARILLON_AWAIT_WORK === "0" ? 0 : (ownLimit ?? 10);
  if (!(typeof maxUnawaitedSeconds === "number" && maxUnawaitedSeconds >= 0)) {
    throw new SourceError(`${file}:1: maxUnawaitedSeconds must be 0 or more, not ${inspect(maxUnawaitedSeconds)}`);
  }
  // `module.exports` is the default export, even if it has a `default` of its own.
  const found = [exported[name], exported.default?.[name]].find((value) => typeof value === "function");
  if (found && Object.hasOwn(found === exported[name] ? exported : exported.default, name)) return found;
  if (name in exported && name !== "default") throw mistake(`the export '${name}' is not a function`);
  const all = { ...(typeof exported.default === "object" ? exported.default : {}), ...exported };
  const functions = Object.keys(all).filter((key) => typeof all[key] === "function");
  if (name in exported && name === "default") {
    const hint = functions.length > 0 ? `; select one, such as "${file}#${functions[0]}"` : "";
    throw mistake(`the default export is not a function${hint}`);
  }
  throw missingExport(file, name, functions.filter((key) => key !== "module.exports"));
}

/** Whether the function names its second parameter like a callback, as in `(job, done)`, and uses it. */
function takesCallback(handler) {
  const source = Function.prototype.toString.call(handler).replace(/\/\*.*?\*\/|(?<![:"'`])\/\/[^\n]*/gs, "");
  // The first parameter may be a pattern with defaults, and a bundler adds digits to a name that is taken.
  const name = /^[^(]*\(\s*(?:[\w$]+|\{.*?\})\s*,\s*((?:done|cb|callback)\d*)\s*[,)]/s.exec(source)?.[1];
  return handler.length > 1 && Boolean(name) && source.split(new RegExp(`\\b${name}\\b`)).length > 2;
}

/** Returns the value that the function passes to its callback, unless its promise has one first. */
function callWithCallback(invoke) {
  return new Promise((resolve, reject) => {
    const returned = invoke((error, value) => (error ? reject(error) : resolve(value)));
    if (returned instanceof Promise) returned.then((value) => value === undefined || resolve(value), reject);
    idle.listener = () => setImmediate(reject, mistake("the function has ended without calling its callback"));
  }).finally(() => (idle.listener = null));
}

async function call(handler, context) {
  const work = new Work(maxUnawaitedSeconds, handler.length > 1);
  // A value that the function gives to an AsyncLocalStorage must not reach the next attempt.
  const invoke = (...more) =>
    new AsyncResource("attempt").runInAsyncScope(() => work.run(() => handler(context, ...more)));
  let value;
  let hasEnded = true;
  process.exitCode = undefined; // Only a code that this call sets can fail it.
  try {
    value = await (takesCallback(handler) ? callWithCallback(invoke) : invoke());
    // The wait must not turn a finished attempt into a timeout.
    const remaining = ((context.deadline ?? Infinity) - Date.now()) / 1000;
    const seconds = Math.min(work.seconds, remaining - Math.min(1, remaining / 5));
    if (work.seconds) hasEnded = await work.finish(seconds, cancellation.signal);
  } finally {
    // An unhandled rejection is detected only after the current turn of the event loop.
    await new Promise((resolve) => setImmediate(resolve));
    hasEnded = hasEnded && (await finishWrites());
  }
  // An interrupted function has no valid result, whoever sent the signal.
  cancellation.signal.throwIfAborted();
  if (!hasEnded) {
    const advice = `await it, or export maxUnawaitedSeconds from ${file} (0 ends such work at once)`;
    report({ final: true }); // A retry would repeat the work that has ended.
    throw mistake(`the function has returned, but some of its work has not ended in time: ${advice}`);
  }
  if (Number(process.exitCode)) throw mistake(`the function set process.exitCode to ${process.exitCode}`);
  let result;
  try {
    result = resultToJSON(value);
  } catch (error) {
    // The function has done its work, which a retry would repeat.
    report({ final: true });
    throw mistake(`the result is not JSON serializable: ${messageOf(error).split("\n")[0]}`);
  }
  if (result !== undefined) write(3, result);
  report({ unfinished: false });
}

async function run() {
  const unfinished = mistake("the function did not return").message;
  const begin = () => {
    // Report this in advance, because no `exit` handler runs if the process is replaced or ended natively.
    report({ unfinished });
    const { signal } = cancellation;
    return makeContext(signal, () => signal === cancellation.signal);
  };
  const context = begin();
  const reuse = reusedDirectories && (await import("./reuse.mjs"));
  const handler = await load();
  const restoreDirectories = reuse?.rememberDirectories(reusedDirectories);
  const variables = reuse && new Map(Object.entries(process.env));
  await call(handler, context);
  while (reuse?.waitForCall()) {
    cancellation = new AbortController();
    await reuse.catchUp();
    restoreDirectories();
    cancellation.signal.throwIfAborted();
    reuse.acceptCall(variables);
    await call(handler, begin());
  }
  // Open connections and timers must not keep the attempt alive.
  end(0);
}

// Otherwise the exit would drop the output that is still queued.
for (const stream of [process.stdout, process.stderr]) stream._handle?.setBlocking?.(true);
process.on("SIGTERM", () => cancellation.abort(new Error("the attempt was stopped")));
process.on("uncaughtException", fail);
process.on("unhandledRejection", fail);
process.on("beforeExit", () =>
  idle.listener ? idle.listener() : fail(mistake("the function awaits a promise that can never settle")),
);
process.on("exit", (status) => {
  if (isOver) return;
  reportFailure(mistake(`the process exited with code ${status} before the function returned`).message);
  process.exitCode = status || 1;
});
Work.prepare();
run().catch(fail);
