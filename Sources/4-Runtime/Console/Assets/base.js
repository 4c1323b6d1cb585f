// The path under which the console is served, such as "/carillon"; empty at the root.

export const base = new URL("../../..", import.meta.url).pathname.slice(0, -1);
