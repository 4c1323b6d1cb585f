// The scripted worker of docs/reference/conformance.md, with the Node.js package.
import { appendFileSync, existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Worker } from "../../../proto/node/index.js";

const text = (value) => (typeof value === "string" ? value : String.fromCharCode(...value));

async function script(context) {
  const { execution, attempt, isLastAttempt, signal } = context;
  for (const step of context.payload.steps) {
    if ((step.attempt ?? attempt) !== attempt) continue;
    const payload = "secret" in step ? context.secret(step.secret) : step.payload;
    if ("mark" in step) appendFileSync(step.mark, `${execution} ${attempt} ${isLastAttempt}\n`);
    if ("log" in step) context.log(text(step.log));
    while ("wait" in step && !existsSync(step.wait)) await sleep(10, null, { signal });
    while (step.waitForCancel && !signal.aborted) await sleep(10);
    if ("enqueue" in step) context.enqueue(step.enqueue, payload);
    if ("emit" in step) context.emit(step.emit, payload);
    if ("snooze" in step) return context.snooze(step.snooze);
    if ("return" in step) return step.return;
    if ("returnBytes" in step) return "x".repeat(step.returnBytes - 2);
    if (step.final) context.noRetry();
    if ("throw" in step) throw new Error(text(step.throw));
  }
  return null;
}

await new Worker({ queues: process.argv.slice(2), concurrency: 4, handlers: { script } }).run();
