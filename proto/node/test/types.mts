// tsc checks this file, which never runs.
/// <reference path="../../../Sources/3-IO/Functions/Assets/carillon-handler.d.ts" />
import type * as functions from "carillon-handler";
import * as carillon from "carillon";
import { Client } from "../lib/client.js";
import { ConsumerRunner, Reject } from "../lib/consume/runner.js";
import { CarillonError, ExecutionFailed } from "../lib/errors.js";
import { Worker } from "../lib/work/worker.js";

// The classes have what index.d.ts promises.
new Client() satisfies carillon.Client;
new Worker() satisfies carillon.Worker;
({ ConsumerRunner, Reject, CarillonError, ExecutionFailed }) satisfies Omit<typeof carillon, "Client" | "Worker" | "default">;

// The context is that of a function, with two more members.
declare const context: carillon.Context;
context satisfies functions.Context;
({ labels: 1, enqueue: 1 }) satisfies Record<Exclude<keyof carillon.Context, keyof functions.Context>, 1>;

interface Jobs {
  mail: { to: string };
  sweep: undefined;
}
const client = new carillon.Client<Jobs>();
await client.enqueue("sweep");
await client.enqueue("mail", { to: "a" }, { delay: "5m", retries: 2, idempotencyKey: 7 });
await client.applyJob("mail", { concurrency: 2, secrets: ["smtp"], retry: { backoff: "FIXED" } });
(await client.call("GetJob", { job: "mail" })).createTime satisfies Date | undefined;
// @ts-expect-error The payload is missing.
await client.enqueue("mail");
// @ts-expect-error There is no such job.
await client.enqueue("male", { to: "a" });
// @ts-expect-error There is no such option.
await client.applyJob("mail", { retry: { attempts: 3 } });
// @ts-expect-error The payload has no such member.
new carillon.Worker<Jobs>({ handlers: { mail: ({ payload }) => payload.from } });
new carillon.Worker({ handlers: { one: ({ payload }) => payload.anything } }).handler("two", () => 2);
