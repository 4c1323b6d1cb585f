// The package's internal types, most of which are the messages between its two threads.
import type { Completion, Failure } from "..";
import type * as api from "../api";

export interface Schema {
  aliases: Record<string, Record<string, string>>;
  deleted: Record<string, Record<string, string>>;
  mainFields: Record<string, string>;
  ranges: Record<string, Record<string, [min: number, max: number]>>;
  messages: Record<string, [name: string, number: number, kind: string, label: string][]>;
  enums: Record<string, Record<string, number>>;
  methods: Record<string, { path: string; request: string; response: string; isRead: boolean; isStream: boolean }>;
}

export interface RetryOptions {
  /** By default, the call is retried without end. */
  timeout?: number;
  /** For a long poll, the additional seconds that each try may take. */
  poll?: number;
  metadata?: Record<string, string>;
  signal?: AbortSignal;
  isSorted?: boolean;
  /** Whether a write may go without its idempotency key if the cluster's table of keys is full. */
  mayOmitKey?: boolean;
  isRaw?: boolean | "exact";
}

export interface CallOptions {
  /** The seconds after which the signal is aborted. */
  timeout: number;
  /** Whether the handler's result can still count after the timeout. */
  mayOverrun?: boolean;
  /** Whether the call includes the work that the handler has not awaited. */
  awaitWork?: boolean;
  /** Called before the call fails because such work has not ended in time. */
  noRetry?(): void;
  /** Throws if the handler's result does not count. The hooks then see the error. */
  check(result: unknown): void;
  warn(text: string): void;
}

export type Report = Pick<api.WorkRequestInput, "complete" | "fail">;

export type Start = { kind: "start"; lease: api.Lease; session: string; claim: Int32Array };

export type ToHandler =
  | Start
  | { kind: "abort"; key: string; why: string }
  | { kind: "failed"; failure: Failure }
  | { kind: "completed"; completion: Omit<Completion, "result">; result?: Uint8Array; contentType?: string }
  | { kind: "ready" };

export type FromHandler = { token: string } & (
  | { kind: "log"; text: string; stream: api.LogLine_Stream }
  | { kind: "progress"; progress: api.ProgressReportInput }
  | { kind: "activity" }
  | {
      kind: "end";
      /** `isWhole` is set if the handler has done all its work, whether or not it was asked to stop. */
      report: Report & { isWhole?: boolean };
      /** Whether the program listens for the event `completed`. */
      isWatched?: boolean;
    }
);

export type Deliver = { key: string; consumer: string; count: number; event: api.Event };

/** A delivery that a reader holds. */
export interface Held {
  key: string;
  claim: Int32Array;
  mark: api.DeliveryMark;
  startTime: number;
  interval: number;
  extendTime: number;
  isAborted: boolean;
  /** A delivery of the same event that arrived after the handler was interrupted. */
  redelivery?: api.Delivery;
}
