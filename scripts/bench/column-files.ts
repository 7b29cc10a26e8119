import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The typed array classes that the columns of an experiment's history can have. */
const KINDS = { Uint8Array, Uint16Array, Uint32Array, Float64Array } as const;
type Kind = keyof typeof KINDS;

/**
 * Writes a value to a folder: each typed array as its own file, the rest as JSON. When the value is read back, its
 * arrays are views of the file data, so the process has only one copy in memory.
 */
export function writeColumnFiles(dir: string, value: unknown): void {
  let files = 0;
  const text = JSON.stringify(value, (_, inner: unknown) => {
    if (!ArrayBuffer.isView(inner)) return inner;
    const kind = Object.getPrototypeOf(inner).constructor.name as Kind;
    if (!Object.hasOwn(KINDS, kind)) throw new Error(`a column of ${kind}`);
    const file = `${files++}.column`;
    writeFileSync(join(dir, file), new Uint8Array(inner.buffer, inner.byteOffset, inner.byteLength));
    return { column: kind, file };
  });
  writeFileSync(join(dir, 'rest.json'), text);
}

export function readColumnFiles<T>(dir: string): T {
  return JSON.parse(readFileSync(join(dir, 'rest.json'), 'utf8'), (_, inner: unknown) => {
    if (typeof inner !== 'object' || inner === null || !('column' in inner) || !('file' in inner)) return inner;
    const bytes = readFileSync(join(dir, String(inner.file)));
    const { buffer, byteOffset } = bytes;
    const Column = KINDS[inner.column as Kind];
    return new Column(buffer as ArrayBuffer, byteOffset, bytes.byteLength / Column.BYTES_PER_ELEMENT);
  }) as T;
}
