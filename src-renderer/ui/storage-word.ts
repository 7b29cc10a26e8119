const WORDS: Record<string, string> = { file: 'File', memory: 'Memory' };

/** Returns the label that forms use for a stream's storage type. An unknown type is returned unchanged. */
export function formatStorage(storage: string): string {
  return WORDS[storage] ?? storage;
}
