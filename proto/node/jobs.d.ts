// Jobs and schedules that are declared beside their handlers.
import type * as api from "./api";
import type { CallbackHandler } from "./context";

export type ScheduleOptions = Omit<api.ScheduleInput, "name" | "job">;

export interface DeclaredJobOptions extends Omit<api.JobInput, "name" | "command" | "steps"> {
  /** Maps the name of each schedule to its options, such as `cron`, `every` and `payload`. */
  schedules?: Record<string, ScheduleOptions>;
}

/** A declared job. Its JSON values, such as `config`, are already encoded. */
export interface Declaration {
  job: api.Job;
  schedules: api.Schedule[];
  handler: CallbackHandler;
}

/**
 * A program's jobs. `Client.applyJobs` stores them in the cluster, and `Worker.include` runs them. `Payloads`
 * maps the names of jobs to the types of their payloads.
 */
export class Jobs<Payloads = Record<string, any>> {
  /** `owner` names the set. An apply deletes this owner's other jobs, so the name must be unique. */
  constructor(owner: string, options?: Pick<api.JobInput, "edition">);
  readonly owner: string;
  /** Declares a job, and returns its handler. */
  job<J extends keyof Payloads & string, H extends CallbackHandler<Payloads[J]>>(name: J, handler: H): H;
  job<J extends keyof Payloads & string, H extends CallbackHandler<Payloads[J]>>(
    name: J,
    options: DeclaredJobOptions,
    handler: H,
  ): H;
  [Symbol.iterator](): Iterator<Declaration>;
}
