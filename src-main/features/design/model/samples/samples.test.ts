import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyDesign } from '../document.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { parseDesign } from '../text/parse.ts';
import { printDesign } from '../text/print.ts';

const DIR = join(import.meta.dirname, '../../../../../resources/designs');

/**
 * The lint violations that each sample is meant to have. `shop.yaml` has one mistake on purpose, for the user to find
 * and fix on the canvas.
 */
const INTENDED: Record<string, string[]> = {
  'shop.yaml': [
    'critical-over-core: orders.{region}.created is loss-critical, but shipping gets it over core NATS, and misses it while it is not connected.',
  ],
};

test.each(readdirSync(DIR))(
  'the sample %s has no problems or unintended lint violations and is written back unchanged',
  (file) => {
    const text = readFileSync(join(DIR, file), 'utf8');

    const { design, problems } = parseDesign(text);

    expect(problems).toEqual([]);
    expect(printDesign(design ?? emptyDesign(''))).toBe(text);
    expect(lintDesign(design ?? emptyDesign('')).map((violation) => `${violation.rule}: ${violation.text}`)).toEqual(
      INTENDED[file] ?? [],
    );
  },
);
