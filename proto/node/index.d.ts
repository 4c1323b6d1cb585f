import type * as api from "./api";
import type { Duration } from "./api";
import type { CallbackHandler, Child, Context, Event, Handler } from "./context";
import type { Jobs as JobSet } from "./jobs";

export type { api, CallbackHandler, Child, Context, Duration, Event, Handler };
export { Jobs, type DeclaredJobOptions, type ScheduleOptions } from "./jobs";

export interface ConnectionOptions {
  /** The nodes, as HOST:PORT. The default is `CARILLON_ENDPOINTS`, or else those of the newest saved login. */
  endpoints?: string | readonly string[];
  /** The cluster's CA certificate, as a path or as PEM text. The default is `CARILLON_TLS_AUTHORITY`. */
  authority?: string;
  /** A client certificate. The default is `CARILLON_TLS_CERTIFICATE`. */
  certificate?: string;
  /** The key of the client certificate. The default is `CARILLON_TLS_KEY`. */
  key?: string;
  /** Set this to use TLS with the authorities that Node.js trusts. */
  tls?: boolean;
  /** The default is `CARILLON_TOKEN`, or else the user's saved login for the cluster. */
  token?: string;
  /** A file with the token. It is read for each call, so that the token can be replaced. */
  tokenFile?: string;
  /** Receives warnings instead of `console.warn`. */
  onWarning?: (text: string) => void;
}

export interface ClientOptions extends ConnectionOptions {
  /** How long each call is retried. The default is 30 seconds. */
  callTimeout?: Duration;
}

export interface CallOptions {
  /** A repeated write with this key returns the first response. All jobs share one set of keys. */
  idempotencyKey?: string | number | bigint;
  /** How long the cluster keeps the key. The default is a day. */
  idempotencyTTL?: Duration;
  callTimeout?: Duration;
  /** A W3C trace context. */
  traceparent?: string;
  /** Abandons the call. A write may still take effect. */
  signal?: AbortSignal;
}

/** Definitions are safe to repeat, and may take several calls, so they have no idempotency key. */
type DefinitionOptions = Omit<CallOptions, "idempotencyKey" | "idempotencyTTL">;

export type EnqueueOptions = Omit<api.EnqueueRequestInput, "job" | "payload"> & CallOptions;
export type EventOptions = Omit<api.EventDraftInput, "name" | "payload"> & CallOptions;
export type JobOptions = Omit<api.JobInput, "name"> & DefinitionOptions;
export type ConsumerOptions = Omit<api.ConsumerInput, "name"> & DefinitionOptions & { replace?: boolean };

export interface ApplyJobsOptions extends DefinitionOptions {
  /** Whether to delete the owner's jobs that have left the code. The default is true. */
  prune?: boolean;
  /** Only reports what would change. */
  dryRun?: boolean;
  /** Deletes a job even if it has waiting executions. */
  orphan?: boolean;
}

export interface WaitOptions {
  /** After this time, the call throws a `CarillonError` with the reason `WAIT_TIMEOUT`. */
  timeout?: Duration;
  signal?: AbortSignal;
}

export interface Submission {
  execution: string;
  /** False if the request was merged with an existing execution. */
  created: boolean;
  disposition: api.EnqueueResponse_Disposition;
}

type Name<Jobs> = keyof Jobs & string;
type PayloadAndOptions<Payload> = undefined extends Payload
  ? [payload?: Payload, options?: EnqueueOptions]
  : [payload: Payload, options?: EnqueueOptions];

/**
 * Each write takes effect only once, even if the leader changes. An idle client does not keep the process
 * alive. `Jobs` maps the names of jobs to the types of their payloads.
 */
export class Client<Jobs = Record<string, any>> {
  constructor(options?: ClientOptions);
  /** Enqueues an execution, and returns its ID. */
  enqueue<J extends Name<Jobs>>(job: J, ...rest: PayloadAndOptions<Jobs[J]>): Promise<string>;
  /** Like `enqueue`, but also tells whether the request was deduplicated. */
  submit<J extends Name<Jobs>>(job: J, ...rest: PayloadAndOptions<Jobs[J]>): Promise<Submission>;
  /** Enqueues one execution for each payload. Either all are accepted or none. */
  enqueueMany<J extends Name<Jobs>>(job: J, payloads: Iterable<Jobs[J]>, options?: EnqueueOptions): Promise<string[]>;
  execution(id: string, options?: { logs?: boolean } & CallOptions): Promise<api.Execution>;
  /** Iterates over all matching executions, fetching one page at a time. */
  executions(options?: api.ListExecutionsRequestInput & CallOptions): AsyncGenerator<api.Execution, void>;
  /** Waits until the execution has ended, successfully or not. It keeps waiting through outages. */
  wait(id: string, options?: WaitOptions): Promise<api.Execution>;
  /** Waits for the handler's result. Throws `ExecutionFailed` if the execution does not complete. */
  result<Result = any>(id: string, options?: WaitOptions): Promise<Result>;
  /** Requests cancellation, without waiting for the execution to stop. */
  cancel(id: string, options?: { reason?: string } & CallOptions): Promise<api.Execution>;
  /** Publishes an event, and returns its ID. */
  publish(name: string, payload?: unknown, options?: EventOptions): Promise<string>;
  /** Creates or updates the job, and keeps what an operator has added. The handler defaults to the name. */
  applyJob(name: Name<Jobs>, options?: JobOptions & { replace?: boolean }): Promise<api.Job>;
  /** Applies all declared jobs and schedules or none, keeps what operators have added, and reports each change. */
  applyJobs(jobs: JobSet<any>, options?: ApplyJobsOptions): Promise<api.ApplyJobsResponse_Item[]>;
  /** Like `applyJob`, but leaves an existing job as it is. */
  ensureJob(name: Name<Jobs>, options?: JobOptions): Promise<api.Job>;
  /** Creates or updates the consumer of these event patterns. Its position and an operator's settings stay. */
  applyConsumer(name: string, events: string | readonly string[], options?: ConsumerOptions): Promise<api.Consumer>;
  /** Calls any unary method of the API, as in `call("GetJob", { job: "backup" })`. */
  call<M extends keyof api.Methods>(
    method: M,
    request?: api.Methods[M][0],
    options?: CallOptions,
  ): Promise<api.Methods[M][1]>;
  /** Waits for the writes that are in progress, and closes all connections. */
  close(): Promise<void>;
}

export interface ServiceOptions extends ConnectionOptions {
  /** How many handlers run at the same time. The default is 4, or in a runner, 1 for each consumer. */
  concurrency?: number;
  /** The time that running handlers get after `stop`. The default is 30 seconds. */
  drainTime?: Duration;
  /**
   * Whether SIGTERM and SIGINT call `stop`. The default is true. Another signal ends the drain time, unless it
   * repeats the first one within a second.
   */
  handleSignals?: boolean;
}

declare class Service<Input> {
  /** Wraps every handler. A value that the hook returns replaces the result. It cannot suppress an error. */
  around(hook: (input: Input, next: () => Promise<unknown>) => unknown): this;
  /** Works until it is stopped. Throws if the cluster refuses it, but waits through outages. */
  run(): Promise<void>;
  /** Takes no more work, and resolves when the running handlers have finished or were interrupted. */
  stop(drainTime?: Duration): Promise<void>;
}

export interface WorkerOptions<Jobs = Record<string, any>> extends ServiceOptions {
  handlers?: { [J in keyof Jobs]?: CallbackHandler<Jobs[J]> };
  /** The default consists of the host's name and the process ID. */
  name?: string;
  /** The default is all queues. */
  queues?: readonly string[];
  labels?: Record<string, string>;
  /** The module that the handlers' jobs belong to, if any. */
  module?: string;
  /** Whether what a handler prints also goes to its attempt's log. The default is true. */
  captureOutput?: boolean;
}

/** An attempt that has failed. The error is masked. */
export interface Failure {
  execution: string;
  job: string;
  attempt: number;
  outcome: "FAILED" | "TIMEOUT";
  error: string;
  reason: string;
}

/** An attempt that has completed. The result is undefined if there is none. */
export interface Completion {
  execution: string;
  job: string;
  attempt: number;
  result: any;
}

export interface RunOptions {
  /** Resolve once the worker is idle and no execution is ready for it. */
  burst?: boolean;
  /** Start at most this many attempts, and resolve when they have ended. */
  maxAttempts?: number;
}

export interface WorkerEvents {
  /** The worker has connected for the first time. */
  ready: () => void;
  /** The cluster has confirmed a completion. If the connection breaks just then, the event is lost. */
  completed: (completion: Completion) => void;
  /** A handler has thrown or timed out, or its result was rejected. */
  failed: (failure: Failure) => void;
}

/** Runs functions of this program as the handlers of jobs. */
export class Worker<Jobs = Record<string, any>> extends Service<Context> {
  // The index keeps TypeScript from inferring `Jobs` from the handlers.
  constructor(options?: WorkerOptions<[Jobs][Jobs extends unknown ? 0 : never]>);
  /** Registers the handlers of all jobs that have been declared so far. */
  include(jobs: JobSet<any>): this;
  handler<J extends Name<Jobs>>(name: J, handler: CallbackHandler<Jobs[J]>): this;
  /** Works until it is stopped, or until one of the options ends it. */
  run(options?: RunOptions): Promise<void>;
  on<E extends keyof WorkerEvents>(event: E, listener: WorkerEvents[E]): this;
  once<E extends keyof WorkerEvents>(event: E, listener: WorkerEvents[E]): this;
  off<E extends keyof WorkerEvents>(event: E, listener: WorkerEvents[E]): this;
}

export interface Delivery<Payload = any> {
  consumer: string;
  event: Event<Payload>;
  /** How often the event has been delivered, counting from 1. */
  count: number;
  /** Aborted when the drain time or `maxTime` is over, or when the delivery has timed out. */
  signal: AbortSignal;
}

export interface ConsumerRunnerOptions extends ServiceOptions {
  handlers?: Record<string, (delivery: Delivery) => unknown>;
  /** How long a handler may take before it is interrupted and its delivery fails. The default is an hour. */
  maxTime?: Duration;
}

/** Calls a function for each event of a consumer. Returning acknowledges it, and throwing rejects it. */
export class ConsumerRunner extends Service<Delivery> {
  constructor(options?: ConsumerRunnerOptions);
  handler<Payload = any>(consumer: string, handler: (delivery: Delivery<Payload>) => unknown): this;
}

/** A consumer's handler throws this to delay the next delivery or, with `final`, to make a dead letter. */
export class Reject extends Error {
  constructor(reason?: string, options?: { delay?: Duration; final?: boolean });
}

/** The cluster has rejected a call, or has not responded in time. */
export class CarillonError extends Error {
  constructor(code: string, message: string, details?: { reason?: string; field?: string; retryAfter?: number });
  /** The gRPC status, such as `NOT_FOUND`. */
  code: string;
  /** A stable error code, such as `QUEUE_FULL`. It is empty if no node has responded. */
  reason: string;
  /** The path of the invalid field, if any. */
  field: string;
  /** The seconds to wait, if the cluster expects a retry to help. */
  retryAfter: number | undefined;
  /** Whether the cluster could not serve the call in time. A write may still have taken effect. */
  readonly isOutage: boolean;
}

/** An execution has ended in a state other than COMPLETED. */
export class ExecutionFailed extends Error {
  constructor(execution: api.Execution);
  execution: api.Execution;
}
