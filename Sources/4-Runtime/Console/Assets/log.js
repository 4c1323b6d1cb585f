// Loads the rest of the log on an execution's page: earlier lines above, and new lines below.

import { element, parse } from "./dom.js";
import { follow } from "./stream.js";
import { offsetAt } from "./time.js";

const log = document.getElementById("log");
const lines = document.getElementById("lines");
const state = document.getElementById("log-state");
const blockLines = 500;
const lineHeight = 18;
// A log of 16 MiB exceeds this only if its lines are very short. The download has all lines.
const maxLines = 400000;
const start = new Date(log.dataset.time || Date.now());
let offset = offsetAt(start);
const arrived = [];
// The hidden blocks, oldest first.
const passed = [];
const revealDelay = 400;
let revealTimer;
let isRevealDue = false;
let count = lines.querySelectorAll("time").length;
let attempt = `a${log.dataset.attempt}:`;
// The lines of a joint log name their own attempts.
const isJoint = log.dataset.attempt === "0";
let connection = "";

const viewLines = () => Math.ceil(Math.max(320, innerHeight - 300) / lineHeight) + 2;
const nextFrame = () => new Promise(requestAnimationFrame);

function shiftTimes(root, by = offset) {
  if (by === 0) return root;
  const two = (number) => String(number).padStart(2, "0");
  for (const { firstChild: text } of root.querySelectorAll("time")) {
    const minutes = (text.data.slice(0, 2) * 60 + Number(text.data.slice(3, 5)) + by + 2880) % 1440;
    text.replaceData(0, 5, `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`);
  }
  return root;
}

// A block that is out of view is not laid out, so it gets an estimated height.
function sized(block) {
  block.style.containIntrinsicBlockSize = `auto ${block.childElementCount * lineHeight}px`;
  return block;
}

function showState() {
  const words = { live: "● Following", lost: "Reconnecting…", end: "" };
  const isFull = count >= maxLines && connection !== "end";
  let text = isFull ? "The log is too long to follow. Reload or download it." : words[connection] ?? "";
  if (connection === "end" && arrived.length) text = "Loading the last lines…";
  if (state.textContent !== text) state.textContent = text;
}

// Only the end of a burst is visible, so the other lines are hidden at first, and revealed together. Each
// frame that adds a block with `content-visibility` takes Chromium time in proportion to the whole log.
function pass(burst) {
  const last = lines.lastElementChild;
  if (last && log.scrollTop > -1) {
    last.remove();
    burst.unshift(...last.children);
  }
  // The block above the view will be laid out if the log stops here, so it is kept small.
  const near = burst.splice(-3 * viewLines());
  const previous = passed.at(-1)?.nextSibling === null ? passed.pop() : undefined;
  previous?.remove();
  burst.unshift(...(previous?.children ?? []));
  const open = passed.at(-1);
  if (open?.nextSibling === null) open.append(...burst.splice(0, blockLines - open.childElementCount));
  const add = (part) => passed.push(lines.appendChild(element("pre", { className: "passed" }, ...part)));
  while (burst.length) add(burst.splice(0, blockLines));
  add(near);
  revealTimer ??= setTimeout(requestReveal, revealDelay);
}

// Revealing gets a frame of its own.
function requestReveal() {
  isRevealDue = true;
  if (!arrived.length) drain();
}

// The newest block is revealed last. Until then, a margin in its place keeps the others out of view.
function reveal() {
  isRevealDue = false;
  for (const block of passed.splice(0, Math.max(1, passed.length - 1))) sized(block).className = "";
  revealTimer = passed.length ? setTimeout(requestReveal, revealDelay) : undefined;
}

// Removes the earlier states of a progress bar, by the rule of `isOverwritten` in LogText.swift.
function removeOverwritten(fresh) {
  const last = lines.lastElementChild?.lastElementChild;
  for (const piece of [last, ...fresh.querySelectorAll("[data-next]")]) {
    const next = piece === last ? fresh.firstElementChild : piece.nextElementSibling;
    if (!next?.id || next.id !== piece?.dataset.next) continue;
    const label = next.firstChild.textContent + (next.querySelector(".part")?.textContent ?? "");
    const hasText = next.textContent.slice(label.length).trim();
    const isRedrawn = "returned" in piece.dataset || "next" in next.dataset;
    if (!hasText || !isRedrawn || next.matches(".stderr") !== piece.matches(".stderr")) continue;
    piece.remove();
    if (piece === last) count -= 1;
  }
}

function append(markup) {
  const fresh = shiftTimes(parse(markup));
  removeOverwritten(fresh);
  count += fresh.childElementCount;
  const isSameAttempt = isJoint || fresh.lastElementChild.id.startsWith(attempt);
  for (const line of isSameAttempt ? [] : [...fresh.children]) {
    if (!line.id || line.id.startsWith(attempt)) continue;
    attempt = line.id.slice(0, line.id.indexOf(":") + 1);
    line.before(element("span", { className: "remark" }, `Attempt ${attempt.slice(1, -1)}\n`));
  }
  let block = lines.lastElementChild;
  if (fresh.childElementCount > 1.5 * viewLines()) {
    pass([...fresh.children].slice(0, -viewLines()));
    block = undefined;
  }
  if (!block || block.childElementCount + fresh.childElementCount > blockLines) {
    lines.append((block = element("pre")));
  }
  block.append(fresh);
  sized(block);
}

// Appends for only a few milliseconds in each frame, so that a burst does not freeze the page.
async function drain() {
  while (arrived.length || isRevealDue) {
    await nextFrame();
    if (isRevealDue) {
      reveal();
      continue;
    }
    const deadline = performance.now() + 6;
    do append(arrived.shift());
    while (arrived.length && performance.now() < deadline);
    showState();
  }
}

function showTarget() {
  const target = /^#\w*a\d+:\d+$/.test(location.hash) && document.getElementById(location.hash.slice(1));
  if (!target || target.classList.contains("target")) return;
  mark(target);
  target.scrollIntoView({ block: "center" });
}

function mark(line) {
  lines.querySelector("[aria-current]")?.removeAttribute("aria-current");
  lines.querySelector(".target")?.classList.remove("target");
  line.classList.add("target");
}

// The browser's search and selection work over the whole log only if all of it is in the page.
async function loadEarlier(link) {
  let address = link.dataset.more;
  // A live log needs capacity for new lines.
  while (address && count < (log.dataset.follow ? maxLines / 2 : maxLines)) {
    const response = await fetch(address);
    if (!response.ok || response.redirected) return;
    const blocks = (await response.text()).split(/(?=<pre>)/).filter(Boolean);
    for (const markup of blocks.reverse()) {
      await nextFrame();
      const block = shiftTimes(parse(markup)).firstElementChild;
      count += block.childElementCount;
      lines.prepend(sized(block));
    }
    showTarget();
    address = response.headers.get("Link")?.match(/<(.*)>/)[1];
    const [next, page] = [new URL(address ?? link, location).searchParams, new URL(link)];
    for (const name of ["before", "below"]) page.searchParams.set(name, next.get(name) ?? "");
    link.href = page;
  }
  if (!address) link.remove();
}

// A link to a line includes its attempt, which may differ from the one that the page shows. A line of a
// joint log includes its execution.
const [, part, wanted] = location.hash.match(/^#(\w*)a(\d+):/) ?? [];
const here = new URL(location);
const [name, value] = part ? ["part", here.pathname.split("/").at(-1)] : ["attempt", wanted];
if (wanted && (part ? !isJoint : wanted !== log.dataset.attempt) && !here.searchParams.has(name)) {
  here.searchParams.set(name, value);
  location.replace(here);
}
shiftTimes(lines);
document.addEventListener("zonechange", () => {
  shiftTimes(lines, offsetAt(start) - offset);
  offset = offsetAt(start);
});
for (const block of lines.children) sized(block);
showTarget();
if (!location.hash) lines.querySelector("[aria-current]")?.scrollIntoView({ block: "center" });
const wrap = document.getElementById("wrap");
wrap.addEventListener("change", () => lines.classList.toggle("unwrapped", !wrap.checked));
lines.addEventListener("click", ({ target }) => {
  if (target.nodeName !== "TIME") return;
  mark(target.parentElement);
  const page = document.getElementById("run").dataset.address;
  history.replaceState(null, "", `${page}#${target.parentElement.id}`);
});
if (log.dataset.follow) {
  follow(log, {
    receive: (markup) => arrived.push(markup) === 1 && !isRevealDue && drain(),
    isWanted: () => count < maxLines && arrived.length < 200,
    onState: (news) => {
      connection = news;
      if (news === "end") delete log.dataset.follow;
      showState();
    },
  });
}
const earlier = document.getElementById("earlier");
// If loading fails, the link remains, so the user can still open the earlier lines.
if (earlier) loadEarlier(earlier).catch(() => {});
