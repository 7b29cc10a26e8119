import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EXPORTS } from '#features/design/model/export/index.ts';
import { gapsOf, read } from '../testing/read-import.ts';

/** Each form in which people write a limit of a stream. */
const FORMS: ((title: string, value: string) => string)[] = [
  (title, value) => `Stream;Subjects;${title}\nA;a.>;${value}`,
  (title, value) => `| Stream | Subjects | ${title} |\n|---|---|---|\n| A | a.> | ${value} |`,
  (title, value) => `# Events\n\n## Stream: A\n\n- **Subjects**: a.>\n- **${title}**: ${value}\n`,
];
const ofProject = (title: string, value: string): string =>
  `nats:\n  streams:\n    - name: A\n      subjects: [a.>]\n      ${title}: ${value}`;
const ofSubjects = (_: string, value: string): string => `Subject;Retention\na.b;${value}`;

const whole = fc.integer({ min: 1, max: 999 });
const separated = (...marks: string[]) =>
  fc.tuple(whole, fc.constantFrom(...marks), fc.constantFrom('000', '500', '250')).map((parts) => parts.join(''));
const limit = (title: string, number: fc.Arbitrary<string | number>, unit: string, ...more: typeof FORMS) =>
  fc.record({
    title: fc.constant(title),
    value: number.map((one) => `${one}${unit}`),
    form: fc.constantFrom(...FORMS, ...more),
  });
const OPTIONS = { seed: 1, numRuns: 200 };

function hasLimit(text: string): boolean {
  const { streams, subjects } = read(text).design;
  return /"(?:max_\w+|keep)"/.test(JSON.stringify([streams, subjects]));
}

test('a limit that can be read in two ways is left out and named', async () => {
  const doubtful = fc.oneof(
    limit('Max Msgs', separated('.'), '', ofProject),
    limit('Max Msgs', separated('.', ','), 'k', ofProject),
    limit('Max Bytes', separated('.'), '', ofProject),
    limit('Max Bytes', separated('.', ','), ' MB', ofProject),
    limit('Max Size', whole, '', ofProject),
    limit('Max Age', separated('.', ','), 'h', ofProject, ofSubjects),
    limit('Max Age', whole, 'm', ofSubjects),
    limit('Retention', whole, ' m', ofSubjects),
  );
  for (const { title, value, form } of await fc.sample(doubtful, OPTIONS)) {
    const text = form(title, value);

    expect(hasLimit(text), text).toBe(false);
    expect(gapsOf(text), text).toContain(value);
  }
});

test('a limit that has one reading is taken', async () => {
  const sure = fc.oneof(
    limit('Max Msgs', separated(',', ' '), '', ofProject),
    limit('Max Msgs', separated('.'), '.000', ofProject),
    limit('Max Bytes', whole, '', ofProject),
    limit('Max Size', whole, ' MB', ofProject),
    limit('Max Age', whole, 'h', ofProject, ofSubjects),
    limit('Max Age', whole, ' min', ofSubjects),
  );
  for (const { title, value, form } of await fc.sample(sure, OPTIONS))
    expect(hasLimit(form(title, value)), form(title, value)).toBe(true);
});

test("6m is minutes in Jetlab's own table of streams", () => {
  const text = EXPORTS.markdown.text(read('nats stream add A --subjects a.b --max-age 6m').design);

  expect(read(text).design.streams).toMatchObject([{ max_age: 360e9 }]);
});
