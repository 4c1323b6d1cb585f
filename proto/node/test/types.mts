// tsc checks this file, which never runs.
/// <reference path="../../../Sources/3-IO/Functions/Assets/carillon-handler.d.ts" />
import type * as functions from "carillon-handler";
import * as carillon from "carillon";
import * as testing from "carillon/testing";
import { Client } from "../lib/client.js";
import { ConsumerRunner, Reject } from "../lib/consume/runner.js";
import { CarillonError, ExecutionFailed } from "../lib/errors.js";
import { Jobs as JobSet } from "../lib/jobs.js";
import * as fakes from "../lib/testing/index.js";
import { Worker } from "../lib/work/worker.js";

// The classes have what index.d.ts promises.
new Client() satisfies carillon.Client;
new Worker() satisfies carillon.Worker;
new JobSet("a") satisfies carillon.Jobs;
new fakes.Client() satisfies testing.Client;
fakes satisfies Omit<typeof testing, "Client" | "default">;
({ ConsumerRunner, Reject, CarillonError, ExecutionFailed }) satisfies Omit<
  typeof carillon,
  "Client" | "Jobs" | "Worker" | "default"
>;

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

// Options take the short forms of clusterctl and job files.
await client.applyJob("mail", { timeout: "1h30m", rate: "100/5m", notify: "a@example.org", on: ["db1", "rack=b4"] });
await client.applyJob("mail", { retry: { backoff: "exponential" }, deduplication: "keep", childPolicy: "fail-parent" });
await client.applyJob("mail", { resources: { memoryBytes: "512MiB" }, target: { wave: "25%" }, maxOverrun: "2d3h4m" });
await client.enqueue("sweep", undefined, { notBefore: "2027-03-28T02:30:00Z", target: "all", pools: ["db=2"] });
await client.applyConsumer("audit", "a.*", { mode: "strict", filter: "payload.n > 1", replace: true });
// @ts-expect-error There is no such unit.
await client.applyJob("mail", { timeout: "10 minutes" });
// @ts-expect-error There is no such backoff.
await client.applyJob("mail", { retry: { backoff: "linear" } });
// @ts-expect-error A rate needs a period.
await client.applyJob("mail", { rate: "10" });

const jobs = new carillon.Jobs<Jobs>("shop", { edition: 2027 });
const schedules = { often: { every: 300 }, monthly: { every: "1mo", overlap: "buffer-one" } } as const;
const mail = jobs.job("mail", { timezone: "Asia/Tokyo", schedules }, ({ payload }) => payload.to.length);
mail(testing.context({ to: "a" }, { attempt: 2, secrets: { smtp: "x" } }));
await client.applyJobs(jobs, { dryRun: true, orphan: true });
await new carillon.Worker().include(jobs).run();
// @ts-expect-error The payload has no such member.
jobs.job("mail", ({ payload }) => payload.from);
// @ts-expect-error The fake client knows the payloads of its jobs.
await new testing.Client(jobs).enqueue("mail", { to: 1 });
