import type { Context } from "carillon-handler";

interface Machine {
  name: string;
  cores: number;
}

// A real job would fetch this list from vCenter.
const inventory: Machine[] = [
  { name: "web-1", cores: 4 },
  { name: "web-2", cores: 4 },
  { name: "db-1", cores: 16 },
];

export default async function (context: Context<{ known?: string[] }>) {
  const known = new Set(context.payload.known ?? ["web-1"]);
  const created = inventory.filter((machine) => !known.has(machine.name));
  context.log(`${inventory.length} machines, ${created.length} new`);
  for (const machine of created) {
    context.emit("vm.created", machine, { key: machine.name });
  }
  const summary = { machines: inventory.length, created: created.length };
  context.emit("inventory.synced", summary);
  return summary;
}
