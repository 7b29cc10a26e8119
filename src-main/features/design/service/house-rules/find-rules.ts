import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { readLimited, unreadable } from '#basics/node/files/index.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';
import { designError } from '../../model/errors.ts';
import { parseHouseRules, RULES_FILE, type HouseRules } from '../../model/house/house-rules.ts';

/**
 * Finds the rules file for the designs in a folder. Searches that folder and its parents, up to the root of the
 * repository.
 */
export function findRulesFile(dir: string): string | null {
  for (let at = resolve(dir); ; at = dirname(at)) {
    const file = join(at, RULES_FILE);
    if (existsSync(file)) return file;
    if (existsSync(join(at, '.git')) || at === dirname(at)) return null;
  }
}

/** @throws JetlabError `file-unreadable`, `file-not-text`, `rules-unreadable` */
export function readRulesFile(path: string): HouseRules {
  let bytes: Buffer;
  try {
    bytes = readLimited(path, SMALL_FILE);
  } catch (cause) {
    throw unreadable(path, cause);
  }
  const { rules, problems } = parseHouseRules(fileText(path, bytes));
  const [first] = problems;
  if (rules !== null) return rules;
  const { line = 1, column = 1, text = 'it is empty' } = first ?? {};
  throw designError('rules-unreadable', { path, line, column, reason: text });
}
