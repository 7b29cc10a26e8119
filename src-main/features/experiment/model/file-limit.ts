import type { FileLimit } from '#basics/text/file-limit.ts';

export const EXPERIMENT_FILE: FileLimit = {
  maxBytes: 200_000,
  // The contract limits the text in characters, and a character needs up to three bytes.
  bytesPerCharacter: 3,
  advice: 'Check that this is the right file: an experiment is much smaller.',
};
