import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readLimited, unwritable, writeWhole } from '#basics/node/files/index.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';
import type { ValueOf } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { houseRules } from '../../contract/house-rules.ts';
import { designError } from '../../model/errors.ts';
import { RULES_FILE } from '../../model/house/house-rules.ts';
import { findRulesFile } from './find-rules.ts';

/**
 * Serves the house rules for the designs in a folder. Other programs can edit the rules file, so it is read again when
 * the topic `rules.file` gets its first subscriber.
 */
export function serveHouseRules(dir: string): Served<typeof houseRules> {
  const read = (): ValueOf<'rules.file'> => {
    const path = findRulesFile(dir) ?? join(dir, RULES_FILE);
    return { path, text: textOf(path) };
  };
  const file: Cell<ValueOf<'rules.file'>> = new Cell(read(), {
    onWatched: (isWatched) => isWatched && file.set(read()),
  });
  return serve(houseRules, {
    'rules.file': () => file,
    'rules.save': ({ before, text }) => {
      const { path, text: now } = read();
      if (now !== before) throw designError('rules-changed', { path });
      try {
        mkdirSync(dirname(path), { recursive: true });
        writeWhole(path, text);
      } catch (cause) {
        throw unwritable(path, cause);
      }
      file.set(read());
      return null;
    },
  });
}

function textOf(path: string): string | null {
  try {
    return fileText(path, readLimited(path, SMALL_FILE));
  } catch {
    return null;
  }
}
