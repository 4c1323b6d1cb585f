// Made by tools/generate from Sources/Functions/Assets; do not edit.
// swift-format-ignore-file

/// As strings, which compile in a fraction of the time that arrays of bytes take.
enum AssetFiles {
  static let all: [(name: String, text: String)] = [
("carillon-handler.d.ts", ###"""
// The types of Carillon's handler functions:
//
//   import type { Context } from "carillon-handler";
//   export default async function (context: Context<{ host: string }>) { … }
declare module "carillon-handler" {
  /** The event that started a listener. */
  export interface Event<Payload = any> {
    name: string;
    id: string;
    offset: number;
    time: Date;
    source: string;
    /** Empty if it has none. */
    key: string;
    /** How many events it stands for: more than 1 only if the listener coalesces. */
    count: number;
    /** Whether a replay gives it to the job again. */
    replayed: boolean;
    payload: Payload;
  }

  /** How a child, a needed step, or one host of such a step has ended. */
  export interface Child {
    execution: string;
    job: string;
    /** Empty for a child. */
    step: string;
    /** Empty unless the step has a target. */
    host: string;
    state: "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | "EXPIRED";
    error: string;
    /** `null` if there is none; a `Buffer` if it is not JSON. */
    result: any;
  }

  /** Formats its arguments like `console.log`, and writes one line to the attempt's log. */
  export type Printer = (...values: unknown[]) => void;

  export interface Context<Payload = any, Config = any> {
    /** `{}` if there is none; a `Buffer` if it is not JSON. For a listener: its event's payload. */
    payload: Payload;
    /** The job's config; `{}` if there is none. */
    config: Config;
    /** Only a listener has one. */
    event: Event<Payload> | undefined;
    execution: string;
    job: string;
    /** The execution of which this one is a step, a host or a child. */
    parent: string | null;
    step: string | null;
    /** The steps that it needs, and then its children. */
    children: Child[];
    /** The result of each step that it needs; of a step with a target, the result of each host. */
    results: Record<string, any>;
    /** From 1. */
    attempt: number;
    maxAttempts: number;
    /** The fencing token: 64 bits, in decimal. */
    token: string;
    /** When the schedule was due; without one, when the execution was requested. */
    due: Date;
    /** When the attempt times out. */
    deadline: Date;
    /** Aborted at a cancellation, a timeout or a drain. The process is killed after the grace period. */
    signal: AbortSignal;
    /** `log` and `log.info` write to standard output, the others to standard error. */
    log: Printer & { info: Printer; warn: Printer; error: Printer };
    /** The value of a secret that the job names. Throws for any other. */
    secret(name: string): string;
    secretBytes(name: string): Uint8Array;
    /** `percent` is from 0 to 100. */
    progress(percent: number, message?: string): void;
    /** Publishes an event when the attempt completes. A failed attempt publishes none. */
    emit(name: string, payload?: unknown, options?: { key?: string; notBefore?: Date }): void;
    /** If this attempt fails, the next one starts after so many seconds at the earliest. */
    retryAfter(seconds: number): void;
    /** If this attempt fails, there is no further one. */
    noRetry(): void;
    /** Runs the execution again after so many seconds. This attempt uses up no try. */
    snooze(seconds: number): void;
    /** Like `snooze`, and nothing else of its key (the default), job, queue or pool starts meanwhile. */
    hold(seconds: number, options?: { scope?: "key" | "job" | "queue" | "pool"; name?: string }): void;
  }

  /** The returned value is the execution's result, and has to be JSON. An exception fails the attempt. */
  export type Handler<Payload = any, Config = any> = (context: Context<Payload, Config>) => unknown;
}

"""###),
("carillon_handler.py", ###"""
"""The argument of Carillon's handler functions.

    from carillon_handler import Context

    def run(context: Context) -> dict: ...

The worker brings its own copy of this file. One in a module's folder is for editors and type checkers.
"""

from __future__ import annotations

import base64
import json
import os
import re
import threading
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

_reporting = threading.Lock()


@dataclass(frozen=True)
class Event:
    """The event that started a listener."""

    name: str
    id: str
    offset: int
    time: datetime
    source: str
    key: str
    payload: Any
    #: How many events it stands for: more than 1 only if the listener coalesces.
    count: int = 1
    #: Whether a replay gives it to the job again.
    replayed: bool = False


@dataclass(frozen=True)
class Child:
    """How a child, a needed step, or one host of such a step has ended."""

    execution: str
    job: str
    #: Empty for a child.
    step: str
    #: Empty unless the step has a target.
    host: str
    #: COMPLETED, FAILED, TIMEOUT, CANCELLED or EXPIRED.
    state: str
    error: str
    #: None if there is none; bytes if it is not JSON.
    result: Any


class Context:
    """What a handler is told, and how it reports."""

    def __init__(self) -> None:
        env = os.environ
        #: `{}` if there is none; bytes if it is not JSON. For a listener: its event's payload.
        self.payload: Any = Path(env["CARILLON_PAYLOAD"]).read_bytes()
        if env.get("CARILLON_CONTENT_TYPE", "application/json") == "application/json":
            self.payload = json.loads(self.payload or b"{}")
        #: Only a listener has one.
        self.event = _event(self.payload)
        if self.event:
            self.payload = self.event.payload
        #: The job's config; `{}` if there is none.
        self.config: Any = json.loads(Path(env["CARILLON_CONFIG"]).read_bytes() or b"{}")
        self.execution = env["CARILLON_EXECUTION"]
        self.job = env["CARILLON_JOB"]
        #: The execution of which this one is a step, a host or a child; else None.
        self.parent = env.get("CARILLON_PARENT")
        self.step = env.get("CARILLON_STEP")
        #: The steps that it needs, and then its children.
        self.children = _children()
        #: The result of each step that it needs; of a step with a target, the result of each host.
        self.results = _results(self.children)
        #: From 1.
        self.attempt = int(env["CARILLON_ATTEMPT"])
        self.max_attempts = int(env["CARILLON_MAX_ATTEMPTS"])
        #: The fencing token.
        self.token = int(env["CARILLON_TOKEN"])
        #: When the schedule was due; without one, when the execution was requested.
        self.due = _time(env["CARILLON_DUE"])
        #: When the attempt times out.
        self.deadline = _time(env["CARILLON_DEADLINE"])
        #: Set at a cancellation, a timeout or a drain. The process is killed after the grace period.
        self.signal = threading.Event()

    def log(self, *values: object) -> None:
        """Writes one line to the attempt's log, like `print`."""
        print(*values, flush=True)

    def secret(self, name: str) -> str:
        """The value of a secret that the job names. Raises `LookupError` for any other."""
        return self.secret_bytes(name).decode()

    def secret_bytes(self, name: str) -> bytes:
        if name not in os.environ.get("CARILLON_SECRET_NAMES", "").split():
            raise LookupError(f'the job has no secret {name!r}: name it under its "secrets"')
        return Path(os.environ["CARILLON_SECRETS"], name).read_bytes()

    def progress(self, percent: float, message: str = "") -> None:
        """`percent` is from 0 to 100."""
        if not 0 <= percent <= 100:
            raise ValueError(f"progress is a number from 0 to 100, not {percent!r}")
        _report({"progress": percent, "message": str(message)})

    def emit(
        self, name: str, payload: Any = None, *, key: str = "", not_before: datetime | None = None
    ) -> None:
        """Publishes an event when the attempt completes. A failed attempt publishes none."""
        if not isinstance(name, str) or not re.fullmatch(r"[\w-]+(\.[\w-]+)*", name, re.ASCII):
            raise ValueError(
                f"{name!r} is no event name: dotted parts of letters, digits, '_' and '-'"
            )
        line = {"name": name, "key": str(key)}
        if not_before is not None:
            if not isinstance(not_before, datetime):
                raise TypeError(f"not_before is a datetime, not {not_before!r}")
            line["not_before"] = not_before.astimezone(timezone.utc).isoformat()
        try:
            _report(line if payload is None else {**line, "payload": payload})
        except (TypeError, ValueError) as error:
            raise TypeError(f"the payload of {name} is no JSON: {error}") from None

    def retry_after(self, seconds: float) -> None:
        """If this attempt fails, the next one starts after so many seconds at the earliest."""
        _report({"retry_after": seconds})

    def no_retry(self) -> None:
        """If this attempt fails, there is no further one."""
        _report({"final": True})

    def snooze(self, seconds: float) -> None:
        """Runs the execution again after so many seconds. This attempt uses up no try."""
        _report({"snooze": seconds})

    def hold(self, seconds: float, scope: str = "key", name: str = "") -> None:
        """Like `snooze`, and nothing else of its "key", "job", "queue" or "pool" starts meanwhile."""
        _report({"hold": {"scope": scope, "name": str(name), "seconds": seconds, "snooze": True}})


def _encode(value: Any) -> bytes:
    return json.dumps(value, allow_nan=False, ensure_ascii=False, separators=(",", ":")).encode()


def _write(descriptor: int, data: bytes) -> None:
    with _reporting, open(descriptor, "wb", closefd=False) as file:
        file.write(data)


def _report(line: dict[str, Any]) -> None:
    _write(4, _encode(line) + b"\n")


def _time(text: str) -> datetime:
    form = "%Y-%m-%dT%H:%M:%S.%fZ" if "." in text else "%Y-%m-%dT%H:%M:%SZ"
    return datetime.strptime(text, form).replace(tzinfo=timezone.utc)


def _children() -> list[Child]:
    path = os.environ.get("CARILLON_CHILDREN")
    items = json.loads(Path(path).read_bytes()) if path else []
    for item in items:
        if "result_base64" in item:
            item["result"] = base64.b64decode(item.pop("result_base64"))
    return [Child(**item) for item in items]


def _results(children: list[Child]) -> dict[str, Any]:
    hosts: dict[str, dict[str, Any]] = {}
    for child in children:
        if child.step and child.host:
            hosts.setdefault(child.step, {})[child.host] = child.result
    return {child.step: hosts.get(child.step, child.result) for child in children if child.step}


def _event(payload: Any) -> Event | None:
    # A requeue of a listener's execution has the event in its payload, and nowhere else.
    if os.environ.get("CARILLON_ORIGIN") not in ("EVENT", "REQUEUE", "REPLAY"):
        return None
    keys = {"event", "id", "offset", "time", "source"}
    if not isinstance(payload, dict) or not keys <= payload.keys():
        return None
    inner = payload.get("payload")
    if "payload_base64" in payload:
        inner = base64.b64decode(payload["payload_base64"])
    return Event(
        name=payload["event"],
        id=payload["id"],
        offset=payload["offset"],
        time=_time(payload["time"]),
        source=payload["source"],
        key=payload.get("key", ""),
        payload={} if inner is None else inner,
        count=payload.get("count", 1),
        replayed=payload.get("replayed", False),
    )

"""###),
("check.py", ###"""
"""Checks a Python handler without running it.

python3 check.py ROOT FILE NAME

A mistake is printed as `file:line: text`, with exit status 65. What a worker may have all the same is
printed alike, with exit status 0.
"""

from __future__ import annotations

import ast
import importlib.machinery
import sys
from pathlib import Path

# With one of these, a file can have names that its text does not show.
DYNAMIC = {"*", "__getattr__", "globals", "locals", "vars", "exec", "setattr"}


class SourceError(Exception):
    pass


def parse(path: Path, root: Path) -> ast.Module:
    try:
        # Unlike `ast.parse`, this also finds a `return` outside of a function and the like.
        compile(path.read_bytes(), str(path), "exec", dont_inherit=True)
        return ast.parse(path.read_bytes())
    except (SyntaxError, ValueError) as error:
        line, text = getattr(error, "lineno", None) or 1, getattr(error, "msg", error)
        raise SourceError(f"{path.relative_to(root)}:{line}: {text}") from None


def may_define(tree: ast.Module, name: str) -> bool:
    """Any binding outside of functions and classes will do: only running the file could tell more."""
    bound = {name for n in ast.walk(tree) if isinstance(n, ast.Global) for name in n.names}
    nodes: list[ast.AST] = [tree]
    while nodes:
        node = nodes.pop()
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
            bound.add(node.name)
            continue
        if isinstance(node, ast.Name) and (isinstance(node.ctx, ast.Store) or node.id in DYNAMIC):
            bound.add(node.id)
        elif isinstance(node, ast.alias):
            bound.add(node.asname or node.name.split(".")[0])
        nodes.extend(ast.iter_child_nodes(node))
    return bool(bound & {name, *DYNAMIC})


def check_name(tree: ast.Module, file: str, name: str) -> None:
    if may_define(tree, name):
        return
    own = [n.name for n in tree.body if isinstance(n, (ast.FunctionDef, ast.AsyncFunctionDef))]
    hint = f"it has {', '.join(own[:20])}" if own else f"write: def {name}(context):"
    raise SourceError(f"{file}:1: it has no function '{name}'; {hint}")


def find(module: str, folders: list[Path]) -> Path | None:
    """The file of a module, or the folder of a package without one."""
    for folder in folders:
        base = folder.joinpath(*module.split("."))
        suffixes = importlib.machinery.all_suffixes()
        for path in (base / "__init__.py", *(Path(f"{base}{end}") for end in suffixes), base):
            if path.exists():
                return path
    return None


def is_installed(name: str) -> bool:
    return name == "carillon_handler" or any(
        finder.find_spec(name, None) for finder in sys.meta_path
    )


def check_imports(path: Path, root: Path, folders: list[Path], seen: set[Path]) -> None:
    """Follows the imports at the top level: those within `try` or `if` may be optional."""
    if path in seen or path.suffix != ".py":
        return
    seen.add(path)
    for node in parse(path, root).body:
        if not isinstance(node, (ast.Import, ast.ImportFrom)):
            continue
        place, level = f"{path.relative_to(root)}:{node.lineno}", getattr(node, "level", 0)
        if level > len(path.relative_to(root).parts):
            raise SourceError(f"{place}: the import leads out of the module's folder")
        within = [path.parents[level - 1]] if level else folders
        names = [alias.name for alias in node.names]
        for name in names if isinstance(node, ast.Import) else [node.module or ""]:
            found, top = find(name, within), name.split(".")[0]
            if found:
                if (
                    isinstance(node, ast.ImportFrom)
                    and found.suffix == ".py"
                    and found.stem != "__init__"
                ):
                    for one in names:
                        if one != "*" and not may_define(parse(found, root), one):
                            print(f"{place}: {found.relative_to(root)} has no '{one}'")
                for inner in [found, *(find(f"{name}.{one}", within) for one in names)]:
                    if inner:
                        check_imports(inner, root, folders, seen)
            elif level:
                raise SourceError(f"{place}: there is no module '{name}'")
            elif not is_installed(top):
                print(f"{place}: '{name}' is neither in the module nor installed here")


def main() -> int:
    root, file, name = Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3]
    try:
        check_name(parse(root / file, root), file, name)
        check_imports(root / file, root, [(root / file).parent, root], set())
    except SourceError as error:
        print(error)
        return 65
    return 0


if __name__ == "__main__":
    sys.exit(main())

"""###),
("compile.mjs", ###"""
// Compiles a TypeScript handler with all that it imports into one file, with esbuild.
//
//   node compile.mjs build ROOT FILE OUT   writes handler.mjs and its source map into OUT
//   node compile.mjs check ROOT FILE NAME  the same without output, and checks that NAME is exported
//
// Neither runs the handler. A mistake is printed as `file:line:column: text`, with exit status 65.
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { SourceMap } from "node:module";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";

/** A mistake in the handler's source. Its message has the file and the line. */
export class SourceError extends Error {
  constructor(message, mistakes = []) {
    super(message);
    Object.defineProperty(this, "mistakes", { value: mistakes });
  }
}

// In one file, all code would share one location. So whatever depends on it is compiled to this name,
// and `relocate` gives each source file its own. The names are equally long, which keeps the map valid.
const PLACE = "__carillon_00000";
const DEFINES = [
  `import.meta=${PLACE}`, `__dirname=${PLACE}.dirname`, `__filename=${PLACE}.filename`,
  // Only ES modules lack their own. With it, `require.main === module` is false there too.
  `module=${PLACE}.module`,
];
// One line, before which the source map gets an empty one.
const PRELUDE = `
  import { createRequire as __carillon_require } from "node:module";
  import { fileURLToPath as __carillon_path, pathToFileURL as __carillon_url } from "node:url";
  function __carillon_place(url) {
    const filename = __carillon_path(url), require = __carillon_require(url);
    const resolve = (name) => {
      if (name.startsWith(".") || name.startsWith("/") || name.includes(":")) return new URL(name, url).href;
      const found = require.resolve(name);
      return found.startsWith("/") ? __carillon_url(found).href : "node:" + found;
    };
    const dirname = filename.slice(0, filename.lastIndexOf("/"));
    return { url, filename, dirname, resolve, require, module: { exports: {} } };
  }`.replace(/\n */g, " ");
const MAX_MISTAKES = 5;
const MAX_OPTIONAL_PACKAGES = 200;

function esbuild(root, file, out, externals) {
  const flags = [
    `./${file}`, "--bundle", "--platform=node", "--format=esm", `--target=node${process.versions.node}`,
    "--keep-names", "--sourcemap", "--sources-content=false", "--log-level=error", "--log-limit=0",
    "--color=false", `--outfile=${out}/handler.mjs`, `--metafile=${out}/meta.json`,
    ...["*.node", ...externals].map((name) => `--external:${name}`),
    ...DEFINES.map((define) => `--define:${define}`),
  ];
  const run = spawnSync("esbuild", flags, { cwd: root, encoding: "utf8", maxBuffer: 64 << 20 });
  if (run.error) throw new Error(`esbuild cannot be run: ${run.error.message}`);
  if (run.status === 0) return [];
  const found = [...run.stderr.matchAll(/\[ERROR\] (.*)\n(?:\n {4}(.+):(\d+):(\d+):\n)?/g)];
  if (found.length === 0) throw new Error(`esbuild failed: ${run.stderr.trim() || run.signal}`);
  return found.map(([, text, where, line, column]) => ({
    text,
    file: where ?? file,
    place: where ? `${where}:${line}:${Number(column) + 1}` : file,
    missing: /^Could not resolve "(.*)"$/.exec(text)?.[1],
  }));
}

/** Packages often name others that they load only when asked to, such as database drivers. */
function isOptional(mistake) {
  return mistake.missing !== undefined && /(^|\/)node_modules\//.test(mistake.file);
}

function bundle(root, file, out) {
  let mistakes = esbuild(root, file, out, []);
  if (mistakes.length > 0 && mistakes.every(isOptional)) {
    const optional = [...new Set(mistakes.map((mistake) => mistake.missing))];
    mistakes = esbuild(root, file, out, optional.slice(0, MAX_OPTIONAL_PACKAGES));
  }
  if (mistakes.length === 0) return;
  const own = mistakes.filter((mistake) => !isOptional(mistake));
  throw summary(own.length > 0 ? own : mistakes);
}

function summary(mistakes) {
  const lines = mistakes.map((mistake) => `${mistake.place}: ${mistake.text}`);
  const more = lines.length > MAX_MISTAKES ? [`and ${lines.length - MAX_MISTAKES} more`] : [];
  return new SourceError([...lines.slice(0, MAX_MISTAKES), ...more].join("\n"), mistakes);
}

/** Refuses what only esbuild finds: files above the module's folder, and for Node, files without ending. */
function checkImports(root, inputs, isLoadedByNode) {
  for (const [file, { imports }] of Object.entries(inputs).filter(([file]) => !file.startsWith("../"))) {
    for (const { path: found, original: name = found, kind } of imports.filter((one) => !one.external)) {
      const refuse = (text) => {
        const isImport = (line) => line.includes(`"${name}"`) || line.includes(`'${name}'`);
        throw new SourceError(`${placeOf(root, file, isImport)}: "${name}" ${text}`);
      };
      if (found.startsWith("../")) refuse(`is outside of the module's folder, at ${found}`);
      const isStatic = file.endsWith(".mjs") && kind === "import-statement" && name.startsWith(".");
      if (isLoadedByNode && isStatic && path.join(path.dirname(file), name.replace(/[?#].*/, "")) !== found) {
        refuse(`is no file, and Node guesses no ending: name ${path.basename(found)}`);
      }
    }
  }
}

/** `file:line` of the first line that matches. */
export function placeOf(root, file, isMatch) {
  const line = fs.readFileSync(path.join(root, file), "utf8").split("\n").findIndex(isMatch) + 1;
  return `${file}:${Math.max(line, 1)}`;
}

/** Gives `import.meta`, `__dirname` and `require` the values that they have in their source files. */
function relocate(code, map, entry) {
  const decoded = new SourceMap(map);
  const numbers = new Map([[entry, 0]]);
  const lines = code.split("\n").map((line, row) =>
    line.replace(/\b(__carillon_00000|__require)\b/g, (name, _, column) => {
      const { originalSource: source, generatedLine } = decoded.findEntry(row, column);
      // esbuild's own helpers have no source.
      if (generatedLine !== row) return name;
      if (!numbers.has(source)) numbers.set(source, numbers.size);
      return names(numbers.get(source))[name === PLACE ? 0 : 1];
    }),
  );
  const declarations = [...numbers].map(([source, number]) => {
    const [place, require] = names(number);
    return `var ${place} = __carillon_place(${JSON.stringify(source)}), ${require} = ${place}.require;`;
  });
  if (lines[0].startsWith("#!")) lines[0] = "";
  map.mappings = `;${map.mappings}`;
  return [PRELUDE + declarations.join(""), ...lines].join("\n");
}

function names(number) {
  const digits = String(number).padStart(5, "0");
  return [`__carillon_${digits}`, `__rq${digits}`];
}

/** Returns the names that the file exports, or null if only running it can tell. */
export function compile(root, file, out) {
  // esbuild reports paths without links.
  [root, out] = [fs.realpathSync(root), fs.realpathSync(out)];
  bundle(root, file, out);
  const read = (name) => fs.readFileSync(`${out}/${name}`, "utf8");
  const meta = JSON.parse(read("meta.json"));
  checkImports(root, meta.inputs, file.endsWith(".mjs"));
  const map = JSON.parse(read("handler.mjs.map"));
  map.sources = map.sources.map((source) => sourceURL(out, source));
  const code = relocate(read("handler.mjs"), map, pathToFileURL(path.join(root, file)).href);
  fs.writeFileSync(`${out}/handler.mjs`, code);
  fs.writeFileSync(`${out}/handler.mjs.map`, JSON.stringify(map));
  const output = Object.values(meta.outputs).find((one) => one.entryPoint);
  const isCommonJS = /^export default require_\w*\(\);$/m.test(code);
  return isCommonJS ? null : output.exports;
}

/** Newer versions of esbuild write relative URLs, older ones relative paths. */
function sourceURL(out, source) {
  const plain = path.resolve(out, source);
  return fs.existsSync(plain) ? pathToFileURL(plain).href : new URL(source, pathToFileURL(`${out}/`)).href;
}

/** What to say if a file has no function `name`. */
export function missingExport(file, name, exported) {
  const what = name === "default" ? "has no default export" : `does not export a function '${name}'`;
  const hint =
    exported.length === 0
      ? `write: export ${name === "default" ? "default async function " : `async function ${name}`}(context) {…}`
      : `it exports ${exported.slice(0, 20).join(", ")}: name one as in "${file}#${exported[0]}"`;
  return new SourceError(`${file}:1: it ${what}; ${hint}`);
}

function check(root, file, name) {
  const out = fs.mkdtempSync(path.join(os.tmpdir(), "carillon-check-"));
  try {
    const exported = compile(root, file, out);
    if (exported && !exported.includes(name)) throw missingExport(file, name, exported);
  } catch (error) {
    if (/\.[mc]?ts$/.test(file) || !error.mistakes?.length) throw error;
    // Node loads JavaScript, and reads some that esbuild does not.
    const isRead = (one) => spawnSync(process.execPath, ["--check", path.join(root, one.file)]).status === 0;
    const isImport = (one) => one.missing !== undefined || one.text.startsWith("No matching export");
    const real = error.mistakes.slice(0, 20).filter((one) => isImport(one) || !isRead(one));
    if (real.length > 0) throw summary(real);
  } finally {
    fs.rmSync(out, { recursive: true });
  }
}

if (import.meta.url === pathToFileURL(fs.realpathSync(process.argv[1])).href) {
  const [verb, ...rest] = process.argv.slice(2);
  try {
    (verb === "check" ? check : compile)(...rest);
  } catch (error) {
    console.error(error.message);
    process.exitCode = error instanceof SourceError ? 65 : 70;
  }
}

"""###),
("context.mjs", ###"""
// The argument of a JavaScript or TypeScript handler, on top of the contract of all handlers.
// carillon-handler.d.ts describes it.
import fs from "node:fs";
import { format } from "node:util";

const { env } = process;
const EVENT_NAME = /^[\w-]+(\.[\w-]+)*$/;

/** Writes all of it, also to a pipe that is full at the moment. */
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

/** Like JSON.stringify, but refuses what that would drop, or turn into `null` or `{}`. */
export function toJSON(value, what) {
  const paths = new Map();
  return JSON.stringify(value, function (key, item) {
    const path = paths.has(this) ? `${paths.get(this)}/${key}` : "";
    const kind = item === null && this[key] instanceof Date ? "an invalid date" : unfitKind(item);
    if (kind) throw new TypeError(`${what} is no JSON: ${path ? `${path} is` : "it is"} ${kind}`);
    if (typeof item === "object") paths.set(item, path);
    // Half of a surrogate pair, as cutting a text leaves it, has no form in UTF-8.
    return typeof item === "string" ? Buffer.from(item).toString() : item;
  });
}

function unfitKind(item) {
  if (typeof item === "number") return Number.isFinite(item) ? null : String(item);
  if (["bigint", "function", "symbol"].includes(typeof item)) return `a ${typeof item}`;
  if (typeof item !== "object" || item === null || Array.isArray(item)) return null;
  if (item instanceof Promise) return "a promise: await it";
  if (item instanceof Error) return "an Error: throw it, or return its message";
  // Map, Set, RegExp, generators and the like keep their contents where JSON does not look.
  const tag = Object.prototype.toString.call(item).slice(8, -1);
  return tag !== "Object" && Object.keys(item).length === 0 ? `of the type ${tag}` : null;
}

function readInput() {
  const bytes = fs.readFileSync(env.CARILLON_PAYLOAD);
  if ((env.CARILLON_CONTENT_TYPE ?? "application/json") !== "application/json") return { payload: bytes };
  const payload = bytes.length > 0 ? JSON.parse(bytes) : {};
  // A requeue of a listener's execution has the event in its payload, and nowhere else.
  const isEvent =
    ["EVENT", "REQUEUE", "REPLAY"].includes(env.CARILLON_ORIGIN) &&
    ["event", "id", "offset", "time", "source"].every((key) => payload?.[key] !== undefined);
  if (!isEvent) return { payload };
  const { event: name, id, offset, time, source, key = "", payload_base64: base64 } = payload;
  const inner = base64 === undefined ? (payload.payload ?? {}) : Buffer.from(base64, "base64");
  const { count = 1, replayed = false } = payload;
  const event = { name, id, offset, time: new Date(time), source, key, count, replayed, payload: inner };
  return { payload: inner, event };
}

function readFlow() {
  const items = env.CARILLON_CHILDREN ? JSON.parse(fs.readFileSync(env.CARILLON_CHILDREN)) : [];
  const children = items.map(({ result_base64: base64, ...child }) =>
    base64 === undefined ? child : { ...child, result: Buffer.from(base64, "base64") },
  );
  // Without prototypes, since a step or a host may have any name.
  const results = Object.create(null);
  for (const { step, host, result } of children.filter((child) => child.step)) {
    if (host) (results[step] ??= Object.create(null))[host] = result;
    else results[step] = result;
  }
  return { parent: env.CARILLON_PARENT ?? null, step: env.CARILLON_STEP ?? null, children, results };
}

function readSecret(name) {
  if (!(env.CARILLON_SECRET_NAMES?.split(" ") ?? []).includes(name)) {
    throw new Error(`the job has no secret ${format("%o", name)}: name it under its "secrets"`);
  }
  return fs.readFileSync(`${env.CARILLON_SECRETS}/${name}`);
}

function seconds(value, method) {
  if (Number.isFinite(value) && value >= 0) return value;
  throw new RangeError(`${method} takes a number of seconds, not ${format("%o", value)}`);
}

export function makeContext(signal) {
  const config = fs.readFileSync(env.CARILLON_CONFIG, "utf8");
  const date = (text) => (text ? new Date(text) : undefined);
  const printer = (descriptor) => (...values) => write(descriptor, `${format(...values)}\n`);
  return {
    event: undefined,
    ...readInput(),
    ...readFlow(),
    config: config ? JSON.parse(config) : {},
    execution: env.CARILLON_EXECUTION,
    job: env.CARILLON_JOB,
    attempt: Number(env.CARILLON_ATTEMPT),
    maxAttempts: Number(env.CARILLON_MAX_ATTEMPTS),
    token: env.CARILLON_TOKEN,
    due: date(env.CARILLON_DUE),
    deadline: date(env.CARILLON_DEADLINE),
    signal,
    log: Object.assign(printer(1), { info: printer(1), warn: printer(2), error: printer(2) }),
    secret: (name) => readSecret(name).toString(),
    secretBytes: readSecret,
    progress(percent, message = "") {
      if (!(typeof percent === "number" && percent >= 0 && percent <= 100)) {
        throw new RangeError(`progress is a number from 0 to 100, not ${format("%o", percent)}`);
      }
      report({ progress: percent, message: String(message) });
    },
    emit(name, payload, { key = "", notBefore } = {}) {
      if (typeof name !== "string" || !EVENT_NAME.test(name)) {
        throw new TypeError(
          `${format("%o", name)} is no event name: dotted parts of letters, digits, '_' and '-'`,
        );
      }
      if (notBefore !== undefined && !(notBefore instanceof Date && Number.isFinite(notBefore.getTime()))) {
        throw new TypeError(`notBefore is a Date, not ${format("%o", notBefore)}`);
      }
      const json = toJSON(payload, `the payload of ${name}`);
      report({ name, key: String(key), payload: json && JSON.parse(json), not_before: notBefore?.toISOString() });
    },
    retryAfter: (span) => report({ retry_after: seconds(span, "retryAfter") }),
    noRetry: () => report({ final: true }),
    snooze: (span) => report({ snooze: seconds(span, "snooze") }),
    hold(span, options = {}) {
      if (typeof options !== "object") throw new TypeError("hold takes seconds and { scope, name }");
      const { scope = "key", name = "" } = options;
      report({ hold: { scope, name: String(name), seconds: seconds(span, "hold"), snooze: true } });
    },
  };
}

"""###),
("launch.mjs", ###"""
// Calls the function of a JavaScript or TypeScript handler, and reports how that ended.
//
//   node launch.mjs ROOT FILE NAME [COMPILED]
//
// COMPILED is the folder that compile.mjs wrote. Without it a TypeScript file is compiled here.
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { format, inspect } from "node:util";
import { SourceError, compile, missingExport, placeOf } from "./compile.mjs";
import { makeContext, report, toJSON, write } from "./context.mjs";

const [given, file, name, compiled] = process.argv.splice(2);
const root = fs.realpathSync(given);
const here = path.dirname(fileURLToPath(import.meta.url));
const cancellation = new AbortController();
const exit = process.exit.bind(process);
let isOver = false;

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
  return line.includes(`${here}/`) || line.includes("node:internal");
}

function messageOf(error) {
  if (typeof error?.message === "string" && error.message) return error.message;
  // A connection that fails at several addresses has a message only in each of its errors.
  if (error?.errors?.length) return error.errors.map(messageOf).join("; ");
  return error instanceof Error ? error.name : format("%s", error) || "the handler threw an empty text";
}

/** A mistake of the function as a whole, at the line of its declaration. */
function mistake(text) {
  const word = name.replace(/\W/g, "\\$&");
  const declaration = new RegExp(
    name === "default"
      ? "export\\s+default|as\\s+default|module\\.exports\\s*="
      : `(function[\\s*]+|(const|let|var)\\s+|exports\\.|^\\s*(async\\s+)?)${word}\\s*[(=:<]`,
  );
  return new SourceError(`${placeOf(root, file, (line) => declaration.test(line))}: ${text}`);
}

/** Gives an error of loading the place that Node's message lacks. */
function locate(error, url) {
  if (!(error instanceof Error)) return error;
  const message = error.message.split("\n")[0];
  const importer = /imported from (.*)$/.exec(message)?.[1] ?? error.requireStack?.[0];
  if (importer?.startsWith(`${root}/`)) {
    const wanted = /'(.*?)'/.exec(message)?.[1] ?? "";
    const last = wanted.startsWith("/") ? path.basename(wanted) : wanted;
    const isImport = (line) => /\b(import|from|require)\b.*["'`]/.test(line) && line.includes(last);
    const place = placeOf(root, path.relative(root, importer), isImport);
    return new SourceError(`${place}: ${message.replace(/ imported from .*$/, "").replaceAll(`${root}/`, "")}`);
  }
  if (!(error instanceof SyntaxError)) return error;
  const marked = /^(?:file:\/\/)?(\/.*):(\d+)$/m;
  let found = marked.exec(error.stack);
  if (!found && !error.stack.includes(`${root}/`)) {
    // Node prints the place in an ES module only if nothing catches the error. No code runs before it.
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
  if (!compiled) compile(root, file, here);
  return importFile(`${compiled ?? here}/handler.mjs`);
}

/** Before version 22, Node reads `export` in a `.js` file only if a package.json says so. */
function retryAsModule(error) {
  const isModule = /: (Unexpected token 'export'|Cannot use import statement outside)/.test(error?.message);
  if (!isModule || !error.message.startsWith(`${file}:`)) throw error;
  if (!spawnSync("esbuild", ["--version"]).error) return importCompiled();
  throw new SourceError(`${error.message}; for this Node, give an ES module the ending .mjs`);
}

async function load() {
  const exported = /\.[mc]?ts$/.test(file)
    ? await importCompiled()
    : await importFile(path.join(root, file)).catch(retryAsModule);
  // `module.exports` is the default export, also where it has a default of its own.
  const found = [exported[name], exported.default?.[name]].find((value) => typeof value === "function");
  if (found && Object.hasOwn(found === exported[name] ? exported : exported.default, name)) return found;
  if (name in exported && name !== "default") throw mistake(`the export '${name}' is no function`);
  const all = { ...(typeof exported.default === "object" ? exported.default : {}), ...exported };
  const functions = Object.keys(all).filter((key) => typeof all[key] === "function");
  if (name in exported && name === "default") {
    const hint = functions.length > 0 ? `; name one as in "${file}#${functions[0]}"` : "";
    throw mistake(`the default export is no function${hint}`);
  }
  throw missingExport(file, name, functions.filter((key) => key !== "module.exports"));
}

async function run() {
  // No handler of `exit` runs if the process is replaced or ended from below.
  report({ unfinished: mistake("the function has not returned").message });
  const context = makeContext(cancellation.signal);
  const handler = await load();
  const value = await handler(context);
  // A rejection that nobody handles is noticed only after the present turn.
  await new Promise((resolve) => setImmediate(resolve));
  // What was cut short is no result, whoever sent the signal.
  cancellation.signal.throwIfAborted();
  let result;
  try {
    result = toJSON(value, "the result");
  } catch (error) {
    const text = messageOf(error).split("\n")[0];
    throw mistake(text.startsWith("the result") ? text : `the result is no JSON: ${text}`);
  }
  if (result !== undefined) write(3, result);
  report({ unfinished: false });
  // Open connections and timers must not keep the attempt alive.
  end(0);
}

// Otherwise the exit would drop the output that is still queued.
for (const stream of [process.stdout, process.stderr]) stream._handle?.setBlocking?.(true);
process.on("SIGTERM", () => cancellation.abort(new Error("the attempt was asked to end")));
process.on("uncaughtException", fail);
process.on("unhandledRejection", fail);
process.on("beforeExit", () => fail(mistake("a promise never settles: nothing is left that could settle it")));
process.on("exit", (status) => {
  if (isOver) return;
  reportFailure(mistake(`the process exited with ${status} before the function returned`).message);
  process.exitCode = status || 1;
});
run().catch(fail);

"""###),
("launch.py", ###"""
"""Calls the function of a Python handler, and reports how that ended.

python3 launch.py ROOT FILE NAME
"""

from __future__ import annotations

import atexit
import importlib.machinery
import importlib.util
import inspect
import os
import signal
import sys
import threading
import traceback
from pathlib import Path
from types import ModuleType
from typing import Any, NoReturn

from carillon_handler import Context, _encode, _report, _write

# The module's folder is imported under this name, so that relative imports work.
PACKAGE = "_carillon_module"
ROOT_VARIABLE = "CARILLON_FUNCTION_ROOT"


class SourceError(Exception):
    """A mistake in the handler's source. Its message has the file and the line."""


def add_package(root: str) -> None:
    spec = importlib.machinery.ModuleSpec(PACKAGE, None, is_package=True)
    spec.submodule_search_locations = [root]
    sys.modules[PACKAGE] = importlib.util.module_from_spec(spec)


def load(root: Path, file: str) -> ModuleType:
    own = sys.path.pop(0)
    sys.path[:] = dict.fromkeys([str((root / file).parent), str(root), *sys.path, own])
    os.environ[ROOT_VARIABLE] = str(root)
    add_package(str(root))
    name = ".".join([PACKAGE, *(part.replace(".", "_") for part in Path(file[:-3]).parts)])
    found = importlib.util.spec_from_file_location(name, root / file)
    assert found and found.loader
    module = sys.modules[name] = importlib.util.module_from_spec(found)
    found.loader.exec_module(module)
    return module


def find(module: ModuleType, file: str, name: str) -> Any:
    function = getattr(module, name, None)
    if callable(function):
        return function
    own = [
        key
        for key, value in vars(module).items()
        if inspect.isfunction(value) and value.__module__ == module.__name__
    ]
    hint = f"it has {', '.join(own[:20])}" if own else f"write: def {name}(context):"
    raise SourceError(f"{file}:1: it has no function '{name}'; {hint}")


def place_of(function: Any, file: str) -> str:
    code = getattr(inspect.unwrap(function), "__code__", None)
    return f"{file}:{code.co_firstlineno if code else 1}"


def wait(awaitable: Any, context: Context) -> Any:
    """Runs a coroutine. SIGTERM cancels it, as `asyncio` programs expect."""
    import asyncio  # It takes longer to import than all else here.

    async def main() -> Any:
        task = asyncio.ensure_future(awaitable)

        def cancel() -> None:
            context.signal.set()
            task.cancel()

        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, cancel)
        return await task

    return asyncio.run(main())


def call(root: Path, file: str, name: str) -> None:
    context = Context()
    # The interrupted code may hold the event's lock, so another thread sets it.
    signal.signal(signal.SIGTERM, lambda *_: threading.Thread(target=context.signal.set).start())
    # Children get the usual SIGTERM, and cannot write into the result.
    os.register_at_fork(after_in_child=lambda: signal.signal(signal.SIGTERM, signal.SIG_DFL))
    os.set_inheritable(3, False)
    os.set_inheritable(4, False)
    # Nothing here runs after `os._exit` or `os.exec`.
    _report({"unfinished": f"{file}:1: its import has not ended"})
    function = find(load(root, file), file, name)
    place = place_of(function, file)
    _report({"unfinished": f"{place}: the function has not returned"})
    try:
        inspect.signature(function).bind(context)
    except TypeError:
        raise SourceError(f"{place}: '{name}' has to take one argument, the context") from None
    except ValueError:
        pass  # It has no signature to check.
    try:
        value = function(context)
        if inspect.isawaitable(value):
            value = wait(value, context)
    except SystemExit as exit:
        if isinstance(exit.code, str):
            raise
        raise SourceError(f"{place}: it exited with {exit.code or 0} before it returned") from None
    if context.signal.is_set():
        # What was cut short is no result, whoever sent the signal.
        raise SourceError("the attempt was asked to end")
    try:
        result = b"" if value is None else _encode(value)
    except (TypeError, ValueError, RecursionError) as error:
        raise SourceError(f"{place}: the result is no JSON: {error}") from None
    _write(3, result)
    _report({"unfinished": False})


def describe(error: BaseException, root: Path, file: str) -> str:
    """The exception's message; for a mistake in the source, after its file and line."""
    if isinstance(error, SyntaxError) and error.filename and error.lineno:
        return f"{os.path.relpath(error.filename, root)}:{error.lineno}: {error.msg}"
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if frame.filename.startswith(f"{root}/")]
    place = f"{os.path.relpath(own[-1].filename, root)}:{own[-1].lineno}" if own else file
    if isinstance(error, ImportError):
        return f"{place}: {error}".replace(f"{root}/", "")
    if isinstance(error, SystemExit) and not isinstance(error.code, str):
        return f"{place}: it exited while it was imported"
    if type(error).__name__ == "CancelledError":
        return f"{place}: it was cancelled while it waited here"
    # The message of a KeyError is only the key.
    if isinstance(error, KeyError) or not str(error):
        return "".join(traceback.format_exception_only(type(error), error)).strip()
    return str(error)


def end(status: int) -> NoReturn:
    """Runs what `atexit` has, but waits for no thread: an idle pool must not keep the attempt alive."""
    atexit._run_exitfuncs()
    for stream in (sys.stdout, sys.stderr):
        if not stream.closed:
            stream.flush()
    os._exit(status)


def main() -> None:
    root, file, name = Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3]
    sys.argv = [str(root / file)]
    try:
        call(root, file, name)
    except BaseException as error:
        trace = error.__traceback__
        while trace and trace.tb_frame.f_code.co_filename == __file__:
            trace = trace.tb_next
        details = "".join(traceback.format_exception(type(error), error, trace))
        text = f"{error}\n" if isinstance(error, SourceError) else details
        sys.stderr.write(text.replace(f"{root}/", ""))
        message = describe(error, root, file)[:4000].replace("\0", "")
        _report({"error": message.encode(errors="replace").decode()})
        end(1)
    end(0)


if __name__ == "__main__":
    main()
elif __name__ == "__mp_main__":
    # A process that `multiprocessing` has spawned looks its function up by the package's name.
    add_package(os.environ[ROOT_VARIABLE])

"""###),
  ]
}
