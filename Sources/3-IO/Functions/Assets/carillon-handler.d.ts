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
    /** The event's key, or empty if it has none. */
    key: string;
    /** The number of events that this one represents. Above 1 only if the listener coalesces events. */
    count: number;
    /** Whether the event is being delivered again by a replay. */
    replayed: boolean;
    headers: Record<string, string>;
    payload: Payload;
  }

  /** The outcome of a child execution, of a needed step, or of such a step for one host or item. */
  export interface Child {
    execution: string;
    job: string;
    /** The step's name. Empty for a child execution. */
    step: string;
    /** The host that the step ran for. Empty unless the step ran on many hosts. */
    host: string;
    /** The position of the item in the list of `forEach`, counting from 1. Otherwise 0. */
    itemNumber: number;
    state: "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | "EXPIRED";
    error: string;
    /** The exit code if the execution failed with one. Otherwise 0. */
    exitCode: number;
    /** The parsed result: `null` if there is no result, or a `Buffer` if it is not JSON. */
    result: any;
  }

  /** Formats its arguments like `console.log`, and writes one line to the attempt's log. */
  export type Printer = (...values: unknown[]) => void;

  export interface Context<Payload = any, Config = any> {
    /**
     * The parsed payload: `{}` if there is none, or a `Buffer` if it is not JSON. For a listener, this
     * is the event's payload.
     */
    payload: Payload;
    /** The job's config, or `{}` if there is none. */
    config: Config;
    /** The event that started a listener. Undefined for other jobs. */
    event: Event<Payload> | undefined;
    execution: string;
    job: string;
    /** The parent execution's ID if this is a step, a per-host run or a child. */
    parent: string | null;
    /** The ID of the top-level execution, if this one belongs to a flow. */
    run: string | null;
    /** The directory that the parts of the run share, if the job has a workspace. */
    workspace: string | null;
    step: string | null;
    /** The host that this execution runs for in a run on many hosts, and otherwise the worker's host. */
    host: string;
    /** The item of a step with `forEach`. Undefined for other executions. */
    item: any;
    /** In a cleanup step, the outcome of its flow so far. */
    outcome: "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | null;
    /** The outcomes of the steps that this execution needs, followed by those of its children. */
    children: Child[];
    /**
     * The result of each needed step, by name. A step that ran on many hosts has an object with a result
     * for each host, and a step with `forEach` has a list.
     */
    results: Record<string, any>;
    /** The attempt number, starting at 1. */
    attempt: number;
    maxAttempts: number;
    /** Whether no retry is left. Unlike `attempt`, this ignores snoozes and interruptions. */
    isLastAttempt: boolean;
    /** The error of the previous attempt, or empty if there is none. */
    lastError: string;
    /** The principal that started the run, or null if no person or token did. */
    startedBy: string | null;
    /** That principal's email address or name. */
    startedByName: string | null;
    /** The W3C trace context, or empty if there is none. */
    traceparent: string;
    /** The fencing token of this attempt, a 64-bit number in decimal. */
    token: string;
    /** The scheduled time or, without a schedule, the time at which the execution was requested. */
    due: Date;
    /** The date of `due` in the schedule's time zone, such as `2027-03-01`. */
    dueDate: string;
    /** The time at which the attempt times out. */
    deadline: Date;
    /** Aborted on cancellation, timeout or drain. The process is killed after the grace period. */
    signal: AbortSignal;
    /** `log` and `log.info` write to standard output, the others to standard error. */
    log: Printer & { info: Printer; warn: Printer; error: Printer };
    /** Returns the value of one of the job's secrets. Throws for any other name. */
    secret(name: string): string;
    secretBytes(name: string): Uint8Array;
    /** Reports the attempt's progress. `percent` is a number from 0 to 100. */
    progress(percent: number, message?: string): void;
    /** Publishes an event when the attempt completes. A failed attempt publishes no events. */
    emit(name: string, payload?: unknown, options?: { key?: string; notBefore?: Date }): void;
    /** If this attempt fails, delays the next attempt by at least `seconds`. */
    retryAfter(seconds: number | string): void;
    /** If this attempt fails, prevents any further attempt. */
    noRetry(): void;
    /** Runs the execution again after `seconds`, or a duration such as "10m". This does not count toward the retry limit. */
    snooze(seconds: number | string): void;
    /** Like `snooze`, but also prevents other executions in `scope` (default: key) from starting meanwhile. */
    hold(seconds: number | string, options?: { scope?: "key" | "job" | "queue" | "pool"; name?: string }): void;
  }

  /** The return value is the execution's result and must be JSON serializable. Throwing fails the attempt. */
  export type Handler<Payload = any, Config = any> = (context: Context<Payload, Config>) => unknown;
}
