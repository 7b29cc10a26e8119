import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyDesign } from '../document.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { parseDesign } from '../text/parse.ts';
import { printDesign } from '../text/print.ts';

const DIR = join(import.meta.dirname, '../../../../../resources/designs');

test.each(readdirSync(DIR))(
  'the sample %s has no problems or lint violations and is written back unchanged',
  (file) => {
    const text = readFileSync(join(DIR, file), 'utf8');

    const { design, problems } = parseDesign(text);

    expect(problems).toEqual([]);
    expect(printDesign(design ?? emptyDesign(''))).toBe(text);
    expect(lintDesign(design ?? emptyDesign('')).map((violation) => `${violation.rule}: ${violation.text}`)).toEqual(
      [],
    );
  },
);
