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
