// Follows a stream from a position, without gaps or duplicates. LiveStream.swift is the server side.

import { sleep } from "./dom.js";

// A browser allows six connections to a node across all tabs. Only three pages keep one open, and the
// others poll briefly every second.
const slots = ["stream-1", "stream-2", "stream-3"];
const hiddenTime = 5000;

async function withSlot(use) {
  for (const name of navigator.locks ? slots : []) {
    const end = await navigator.locks.request(name, { ifAvailable: true }, (lock) => lock && use(true));
    if (end) return end;
  }
  return use(false);
}

function whenVisible() {
  if (!document.hidden) return undefined;
  return new Promise((wake) => document.addEventListener("visibilitychange", wake, { once: true }));
}

// Resolves with the reason why the stream ended: `end`, `pause`, `refused` or `error`.
function open(address, onOpen, onMessage) {
  return new Promise((resolve) => {
    const source = new EventSource(address);
    const listeners = new AbortController();
    let timer;
    const close = (why) => {
      source.close();
      listeners.abort();
      clearTimeout(timer);
      resolve(why);
    };
    const watch = () => {
      clearTimeout(timer);
      if (document.hidden) timer = setTimeout(close, hiddenTime, "pause");
    };
    document.addEventListener("visibilitychange", watch, { signal: listeners.signal });
    addEventListener("pagehide", () => close("pause"), { signal: listeners.signal });
    source.onopen = onOpen;
    source.onmessage = (event) => onMessage(event) === false && close("pause");
    for (const why of ["end", "pause", "refused", "error"]) source.addEventListener(why, () => close(why));
  });
}

// Calls `receive` with markup, and `onState` with `live`, `lost` or `end`. Reading pauses while `isWanted`
// returns false.
export async function follow(holder, { receive, onState, isWanted = () => true }) {
  const address = new URL(holder.dataset.follow, location);
  let position = holder.dataset.position;
  let failures = 0;
  const onOpen = () => onState("live");
  const onMessage = (event) => {
    if (!isWanted()) return false;
    failures = 0;
    position = event.lastEventId;
    if (event.data) receive(event.data);
    return true;
  };
  for (;;) {
    await whenVisible();
    const why = !isWanted()
      ? "pause"
      : await withSlot((mayKeep) => {
          address.searchParams.set("position", position);
          address.searchParams.set("brief", mayKeep ? "0" : "1");
          return open(address, onOpen, onMessage);
        });
    if (why === "end") return onState("end");
    if (why !== "pause") onState("lost");
    await sleep(why === "pause" ? 700 : Math.min(250 * 2 ** (failures += 1), 10000));
  }
}
