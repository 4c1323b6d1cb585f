// Uses esbuild to compile a TypeScript handler and all its imports into one file.
//
//   node compile.mjs build ROOT FILE OUT   writes handler.mjs and its source map into OUT
//   node compile.mjs check ROOT FILE NAME  writes nothing, but also checks that NAME is exported
//
// Neither runs the handler. An error is printed as `file:line:column: text`, with exit status 65.
import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { SourceMap } from "node:module";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";

/** An error in the handler's source. Its message includes the file and the line. */
export class SourceError extends Error {
  constructor(message, mistakes = []) {
    super(message);
    Object.defineProperty(this, "mistakes", { value: mistakes });
  }
}

// In a single output file, all code would share one location. So every expression that depends on the
// location is compiled to this name, and `relocate` gives each source file a name of its own. The names
// have the same length, which keeps the source map valid.
const LOCATION = "__carillon_00000";
const DEFINES = [
  `import.meta=${LOCATION}`, `__dirname=${LOCATION}.dirname`, `__filename=${LOCATION}.filename`,
  // Only ES modules lack a `module`. This one makes `require.main === module` false there too.
  `module=${LOCATION}.module`,
];
// The prelude is joined into one line, for which the source map gets an empty first line.
const PRELUDE = `
  import { createRequire as __carillon_require } from "node:module";
  import { fileURLToPath as __carillon_path, pathToFileURL as __carillon_url } from "node:url";
  function __carillon_location(url) {
    const filename = __carillon_path(url), require = __carillon_require(url);
    const resolve = (name) => {
      if (name.startsWith(".") || name.startsWith("/") || name.includes(":")) return new URL(name, url).href;
      const found = require.resolve(name);
      return found.startsWith("/") ? __carillon_url(found).href : "node:" + found;
    };
    const dirname = filename.slice(0, filename.lastIndexOf("/"));
    const load = async (name, options) => {
      const found = resolve(String(name)), bundled = globalThis.__carillon_files ?? {};
      const names = [found.replace(/js$/, "ts"), found + ".ts", found + ".js", found + "/index.ts"];
      if (String(name).startsWith(".")) names.unshift(found);
      else if (found.endsWith("js") && bundled[found]) return import(found, options);
      return bundled[names.find((one) => bundled[one])]?.() ?? import(found, options);
    };
    return { url, filename, dirname, resolve, require, load, module: { exports: {} } };
  }`.replace(/\n */g, " ");
const REQUIRE_HELPER = /^var (__require\d*) = .*typeof require\b/m;
const MAX_MISTAKES = 5;
const MAX_OPTIONAL_PACKAGES = 200;
const MAX_TRIAL_BUNDLES = 40;
/** The `URL:line` of each `import()` with a computed argument in the module's own code. */
const computedImports = new Set();
const readMeta = (out) => JSON.parse(fs.readFileSync(`${out}/meta.json`));

function esbuild(root, file, out, externals, extraFlags) {
  const flags = [
    `./${file}`, "--bundle", "--platform=node", "--format=esm", `--target=node${process.versions.node}`,
    "--keep-names", "--sourcemap", "--sources-content=false", "--log-level=warning", "--log-limit=0",
    "--color=false", `--outfile=${out}/handler.mjs`, `--metafile=${out}/meta.json`,
    ...["*.node", ...externals].map((name) => `--external:${name}`),
    ...DEFINES.map((define) => `--define:${define}`),
    "--log-override:unsupported-dynamic-import=warning", ...extraFlags,
  ];
  const run = spawnSync("esbuild", flags, { cwd: root, encoding: "utf8", maxBuffer: 64 << 20 });
  if (run.error) throw new Error(`cannot run esbuild: ${run.error.message}`);
  for (const [, where, line] of run.stderr.matchAll(/\[unsupported-dynamic-import\]\n\n {4}(.+):(\d+):\d+:\n/g)) {
    if (!where.includes("node_modules/")) computedImports.add(`${pathToFileURL(path.join(root, where))}:${line}`);
  }
  if (run.status === 0) return [];
  const found = [...run.stderr.matchAll(/\[ERROR\] (.*)\n(?:\n {4}(.+):(\d+):(\d+):\n)?/g)];
  if (found.length === 0) throw new Error(`esbuild failed: ${run.stderr.trim() || run.signal}`);
  return found.map(([, text, where, line, column]) => ({
    text,
    file: where ?? file,
    location: where ? `${where}:${line}:${Number(column) + 1}` : file,
    missing: /^Could not resolve "(.*)"$/.exec(text)?.[1],
  }));
}

/** Packages often refer to others that they load only on demand, such as database drivers. */
const isOptional = (mistake) => mistake.missing !== undefined && /(^|\/)node_modules\//.test(mistake.file);

function bundle(root, file, out, extraFlags = []) {
  let mistakes = esbuild(root, file, out, [], extraFlags);
  if (mistakes.length > 0 && mistakes.every(isOptional)) {
    const optional = [...new Set(mistakes.map((mistake) => mistake.missing))];
    mistakes = esbuild(root, file, out, optional.slice(0, MAX_OPTIONAL_PACKAGES), extraFlags);
  }
  if (mistakes.length === 0) return;
  const own = mistakes.filter((mistake) => !isOptional(mistake));
  throw summary(own.length > 0 ? own : mistakes);
}

function ownFiles(folder) {
  return fs.readdirSync(folder, { withFileTypes: true }).flatMap((one) => {
    if (/^\.|^node_modules$|\.(d|test|spec)\.\w+$/.test(one.name)) return [];
    const file = path.join(folder, one.name);
    return one.isDirectory() ? ownFiles(file) : /\.[mc]?[jt]s$/.test(file) ? [file] : [];
  });
}

/**
 * Adds each file that compiles to the bundle, where it runs only if a computed `import()` names it. A file
 * that was compiled separately would get its own copy of the state that it shares. Returns the flags.
 */
function bundleOwnFiles(root, file, out) {
  const flags = [`--inject:${out}/files.mjs`];
  const entry = (one) => `${JSON.stringify(pathToFileURL(one))}: () => import(${JSON.stringify(one)})`;
  let tries = 0;
  const add = (files) => {
    fs.writeFileSync(`${out}/files.mjs`, `globalThis.__carillon_files = {${files.map(entry)}};`);
    bundle(root, file, out, flags);
    checkImports(root, readMeta(out).inputs, false);
    return files;
  };
  const compilable = (files) => {
    try {
      return files.length > 0 && tries++ < MAX_TRIAL_BUNDLES ? add(files) : [];
    } catch (error) {
      if (!(error instanceof SourceError)) throw error;
      const rest = files.filter((one) => !error.mistakes.some((bad) => path.join(root, bad.file) === one));
      if (rest.length < files.length) return compilable(rest);
      return rest.length > 1 ? [rest.splice(rest.length / 2), rest].flatMap(compilable) : [];
    }
  };
  add(compilable(ownFiles(root).filter((one) => one !== path.join(root, file))));
  return flags;
}

function summary(mistakes) {
  const lines = mistakes.map((mistake) => `${mistake.location}: ${mistake.text}`);
  const more = lines.length > MAX_MISTAKES ? [`and ${lines.length - MAX_MISTAKES} more`] : [];
  return new SourceError([...lines.slice(0, MAX_MISTAKES), ...more].join("\n"), mistakes);
}

/** Rejects imports that only esbuild resolves: outside the module, or (for Node) without an extension. */
function checkImports(root, inputs, isLoadedByNode) {
  for (const [file, { imports }] of Object.entries(inputs).filter(([file]) => !file.startsWith("../"))) {
    for (const { path: found, original: name = found, kind } of imports.filter((one) => !one.external)) {
      const refuse = (text) => {
        const isImport = (line) => line.includes(`"${name}"`) || line.includes(`'${name}'`);
        throw new SourceError(`${locationOf(root, file, isImport)}: "${name}" ${text}`);
      };
      if (found.startsWith("../")) refuse(`is outside the module's directory, at ${found}`);
      const isStatic = file.endsWith(".mjs") && kind === "import-statement" && name.startsWith(".");
      if (isLoadedByNode && isStatic && path.join(path.dirname(file), name.replace(/[?#].*/, "")) !== found) {
        refuse(`is not a file, and Node does not add file extensions: import ${path.basename(found)}`);
      }
    }
  }
}

/** Returns `file:line` for the first line that matches. */
export function locationOf(root, file, isMatch) {
  const line = fs.readFileSync(path.join(root, file), "utf8").split("\n").findIndex(isMatch) + 1;
  return `${file}:${Math.max(line, 1)}`;
}

/**
 * `relocate` finds esbuild's helper for `require` by its name, which must therefore not occur in any source,
 * not even as a property or in a string. esbuild chooses another name if a global variable has the usual one.
 */
function avoidNameClashes(root, file, out, flags) {
  const sources = Object.keys(readMeta(out).inputs).map((one) => path.join(root, one)).filter(fs.existsSync);
  const used = new Set(sources.flatMap((one) => fs.readFileSync(one, "latin1").match(/\b__require\d*\b/g) ?? []));
  if (used.size === 0) return;
  const reserved = `${out}/reserved.mjs`;
  fs.writeFileSync(reserved, `globalThis.__carillon_undefined?.(${[...used].join(", ")});`);
  bundle(root, file, out, [...flags, `--inject:${reserved}`]);
  fs.rmSync(reserved);
}

/** Gives `import.meta`, `__dirname`, `require` and `import()` the meaning that they have in their source files. */
function relocate(code, map, entry) {
  const decoded = new SourceMap(map);
  const numbers = new Map([[entry, 0]]);
  const helper = REQUIRE_HELPER.exec(code)?.[1] ?? LOCATION;
  const pattern = new RegExp(`(?<![\\w$])(${LOCATION}|${helper}|import(?=\\())(?![\\w$])`, "g");
  const lines = code.split("\n").map((line, row) =>
    line.replace(pattern, (name, _, column) => {
      const { originalSource: source, originalLine, generatedLine, generatedColumn } = decoded.findEntry(row, column);
      // esbuild's own helpers have no source.
      if (generatedLine !== row) return name;
      const isCall = generatedColumn === column && line[column - 1] !== ".";
      if (name === "import" && !(isCall && computedImports.has(`${source}:${originalLine + 1}`))) return name;
      if (!numbers.has(source)) numbers.set(source, numbers.size);
      return names(numbers.get(source))[[LOCATION, helper, "import"].indexOf(name)].padEnd(name.length);
    }),
  );
  const declarations = [...numbers].map(([source, number]) => {
    const [location, require, load] = names(number);
    const members = `{ require: ${require}, load: ${load} } = ${location}`;
    return `var ${location} = __carillon_location(${JSON.stringify(source)}), ${members};`;
  });
  if (lines[0].startsWith("#!")) lines[0] = "";
  map.mappings = `;${map.mappings}`;
  return [PRELUDE + declarations.join(""), ...lines].join("\n");
}

const names = (number) => ["__carillon_", "__rq", "$"].map((prefix) => prefix + String(number).padStart(5, "0"));

/** Returns the names that the file exports, or null if only running it can tell. */
export function compile(root, file, out) {
  // esbuild reports paths with symbolic links resolved.
  [root, out] = [fs.realpathSync(root), fs.realpathSync(out)];
  bundle(root, file, out);
  const read = (name) => fs.readFileSync(`${out}/${name}`, "utf8");
  const meta = readMeta(out);
  checkImports(root, meta.inputs, file.endsWith(".mjs"));
  const flags = computedImports.size > 0 && !file.endsWith(".mjs") ? bundleOwnFiles(root, file, out) : [];
  if (REQUIRE_HELPER.test(read("handler.mjs"))) avoidNameClashes(root, file, out, flags);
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

/** Returns the error for a file that does not export the function `name`. */
export function missingExport(file, name, exported) {
  const what = name === "default" ? "has no default export" : `does not export a function '${name}'`;
  const hint =
    exported.length === 0
      ? `add 'export ${name === "default" ? "default async function " : `async function ${name}`}(context) {…}'`
      : `it exports ${exported.slice(0, 20).join(", ")}: select one, such as "${file}#${exported[0]}"`;
  return new SourceError(`${file}:1: the file ${what}; ${hint}`);
}

function check(root, file, name) {
  const out = fs.mkdtempSync(path.join(os.tmpdir(), "carillon-check-"));
  try {
    const exported = compile(root, file, out);
    if (exported && !exported.includes(name)) throw missingExport(file, name, exported);
  } catch (error) {
    if (/\.[mc]?ts$/.test(file) || !error.mistakes?.length) throw error;
    // JavaScript is loaded by Node, which accepts some code that esbuild rejects.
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
