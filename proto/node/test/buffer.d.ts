// The types of Node.js 18 predate TypeScript 5.7, which would otherwise not accept a Buffer as a Uint8Array.
interface Buffer {
  readonly buffer: ArrayBuffer;
}
