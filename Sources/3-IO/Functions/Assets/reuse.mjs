// Lets one process serve several attempts. Sandbox/CallChannel.swift describes the protocol.
import fs from "node:fs";

const [CALLS, REPLIES, VARIABLES] = [5, 6, 7];
const { env } = process;
const buffer = Buffer.alloc(8);
const readMounts = () => fs.readFileSync("/proc/self/mountinfo", "latin1");

function reply(number) {
  buffer.writeUIntLE(number, 0, 6);
  fs.writeSync(REPLIES, buffer);
}

/** Returns a function that restores the umask and the directories' entries to what they are now. */
export function rememberDirectories(paths) {
  const [mounts, current, umask] = [readMounts(), process.cwd(), process.umask()];
  const list = (path) => {
    let found;
    try {
      found = fs.readdirSync(path, { withFileTypes: true });
    } catch (error) {
      // A sandbox creates directories that lead to its mounts, and the job's user may not list them.
      if (error.code === "EACCES" && !paths.includes(path)) return [];
      throw error;
    }
    // The files of a mounted directory are not the attempt's.
    const hasMount = mounts.includes(`${fs.realpathSync(path, "latin1").replaceAll(" ", "\\040")}/`);
    const inner = found.flatMap((one) => (one.isDirectory() && !hasMount ? list(`${path}/${one.name}`) : []));
    return [[path, new Set(found.map((one) => one.name))], ...inner];
  };
  const entries = paths.flatMap(list);
  return () => {
    process.umask(umask);
    process.chdir(current);
    for (const [directory, kept] of entries) {
      const added = fs.readdirSync(directory).filter((name) => !kept.has(name));
      if (fs.lstatSync(directory).isSymbolicLink() || (added.length > 0 && readMounts() !== mounts)) {
        throw new Error("the removal might reach files outside the directory");
      }
      for (const name of added) fs.rmSync(`${directory}/${name}`, { recursive: true });
    }
  };
}

/** Reports that the function has returned, and blocks the event loop. Returns false if no call follows. */
export function waitForCall() {
  reply(Math.max(1, process.resourceUsage().maxRSS));
  for (;;) {
    try {
      return fs.readSync(CALLS, buffer, 0, 1, null) === 1;
    } catch (error) {
      if (error.code !== "EINTR") throw error;
    }
  }
}

/**
 * Runs overdue timers and notices closed connections before the call is accepted. Their output belongs to
 * no attempt, and if one of them throws, the worker gives the attempt to a new process.
 */
export async function catchUp() {
  const streams = [process.stdout, process.stderr].map((stream) => [stream, stream.write]);
  const discard = (...values) => {
    if (typeof values.at(-1) === "function") process.nextTick(values.at(-1));
    return true;
  };
  for (const [stream] of streams) stream.write = discard;
  // The first turn of the event loop reads the end of a connection, and the second one closes it.
  await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
  for (const [stream, write] of streams) stream.write = write;
}

/** Updates `variables`, which began as a copy of the environment after the import, and restores them. */
export function acceptCall(variables) {
  // The file still holds the outputs of the previous attempt.
  if (variables.has("CARILLON_OUTPUT")) fs.truncateSync(variables.get("CARILLON_OUTPUT"));
  for (const entry of fs.readFileSync(VARIABLES, "utf8").split("\0").slice(0, -1)) {
    const mark = entry.indexOf("=");
    if (mark < 0) variables.delete(entry);
    else variables.set(entry.slice(0, mark), entry.slice(mark + 1));
  }
  process.env = env;
  for (const name of Object.getOwnPropertyNames(env)) if (!variables.has(name)) delete env[name];
  for (const [name, value] of variables) if (env[name] !== value) env[name] = value;
  reply(0);
}
