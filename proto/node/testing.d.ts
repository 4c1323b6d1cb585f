// The module `carillon/testing`: a fake client, and arguments for calling handlers, for unit tests.
import type { EnqueueRequestInput, FailInput } from "./api";
import type { ContextMethods } from "./context";
import { Client as RealClient, type Context, type Delivery, type Event, type Jobs } from "./index";

/** A request for an execution. */
export interface Enqueued {
  job: string;
  payload: any;
  /** The options that the request sets, under the API's names. Durations are seconds. */
  options: EnqueueRequestInput;
}

/**
 * A client that needs no cluster. It encodes its arguments as usual, enforces a node's ranges and
 * deduplication, and records the calls.
 */
export class Client<Payloads = Record<string, any>> extends RealClient<Payloads> {
  /** With `jobs`, the client rejects unknown jobs, and `runPending` can call their handlers. */
  constructor(jobs?: Jobs<Payloads>);
  /** The requests that have created an execution. */
  readonly enqueued: Enqueued[];
  readonly published: Event[];
  /** Maps a job to the result of its executions, or to an `Error` that makes them fail. */
  readonly results: Map<string, unknown>;
  /** Makes the next call throw `error`, or by default a `CarillonError` with the code UNAVAILABLE. */
  failNext(error?: unknown): void;
  /** Runs each waiting execution and its follow-ups once. Throws the error of a handler. */
  runPending(): Promise<void>;
}

/** What a handler has done with its context. */
export interface Records {
  /** The lines that the handler has written with `log`, after masking. */
  logs: string[];
  emitted: Event[];
  enqueued: Enqueued[];
  lastProgress: { percent: number; message: string } | undefined;
}

export interface TestContext<Payload = any> extends Context<Payload>, Records {
  /** The last call of `retryAfter`, `noRetry`, `snooze` or `hold`, such as `{ snooze: 60 }`. */
  readonly retryRequest: Pick<FailInput, "retryAfter" | "final" | "snooze" | "hold">;
}

export interface ContextOptions extends Partial<Omit<Context, keyof ContextMethods | "payload">> {
  secrets?: Record<string, string | Uint8Array>;
}

/** Returns a context that validates a handler's calls as a worker does, and records them. */
export function context<Payload = any>(payload?: Payload, options?: ContextOptions): TestContext<Payload>;

/** Returns an event for the context of a listener, or for `delivery`. */
export function event<Payload>(
  name: string,
  payload: Payload,
  options?: { key?: string | number; headers?: Record<string, string> },
): Event<Payload>;

/** Returns the argument for a consumer's handler. */
export function delivery<Payload>(
  event: Event<Payload>,
  options?: Partial<Omit<Delivery, "event">>,
): Delivery<Payload>;
