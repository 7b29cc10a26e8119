import { expect, test } from 'vitest';
import { emptyDesign } from '#features/design/model/document.ts';
import { completeDesign } from './complete-design.ts';

const design = {
  ...emptyDesign('shop'),
  placeholders: [{ name: 'region', type: 'enum' as const }],
  streams: [{ name: 'ORDERS' }],
};
const complete = completeDesign(() => design);
/** Returns the labels of the completions for a text in which `|` marks the cursor. */
function at(text: string): string[] | null {
  const position = text.indexOf('|');
  return complete(text.replace('|', ''), position)?.options.map((option) => option.label) ?? null;
}

test('offers the parts of a design at the start of a line', () => {
  expect(at('name: x\nsu|')).toContain('subjects');
});

test('offers the fields of a list entry, and the values of a field', () => {
  expect(at('subjects:\n  - subject: a.b\n    d|')).toContain('durability');
  expect(at('subjects:\n  - subject: a.b\n    durability: |')).toEqual(['loss-critical', 'loss-tolerant']);
  expect(at('streams:\n  - name: A\n    storage: f|')).toEqual(['file', 'memory']);
});

test('offers placeholders after a brace, and streams after `stream:`', () => {
  expect(at('subjects:\n  - subject: orders.{r|')).toEqual(['region']);
  expect(at('consumers:\n  - stream: |')).toEqual(['ORDERS']);
});

test('offers nothing in free text', () => {
  expect(at('subjects:\n  - purpose: some w|')).toBeNull();
});
