import type { Context } from "carillon-handler";

export default async function ({ event, payload, log }: Context<{ name: string; cores: number }>) {
  log(`${event?.name}: registering ${payload.name} with ${payload.cores} cores`);
  return { registered: payload.name };
}
