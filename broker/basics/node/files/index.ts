/** Helpers for reading a file into memory, and for writing or replacing one atomically. */
export { unreadable, unwritable } from './file-errors.ts';
export { move, moveNow, replaceFile } from './move.ts';
export { readLimited } from './read-limited.ts';
export { isDescriptor, writeWhole } from './write-whole.ts';
