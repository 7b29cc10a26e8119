import { expect, test } from 'vitest';
import { catalogPage, importCatalog } from './event-catalog.ts';

function remarksOf(pages: Record<string, string>) {
  const read = Object.entries(pages).flatMap(
    ([path, more]) =>
      catalogPage(`${path}/index.md`, `---\nid: ${path.split('/')[1]}\nversion: 2.1.0\n${more}\n---\n`) ?? [],
  );
  return importCatalog(read, 'shop').remarks;
}

const withLink = (link: string) =>
  remarksOf({
    'channels/C': 'address: orders.v2',
    'events/E': 'channels: [C]',
    'services/S': `sends: [{ id: E, ${link} }]`,
  });

test.each(['version: 1.0.0', 'version: 1.x', 'version: 1', 'to: [{ id: C, version: 1.0.0 }]'])(
  'the page for a link with %s is assumed',
  (link) => {
    expect(withLink(link)).toMatchObject([{ code: 'catalog-version', part: 'services/S/index.md', line: 4 }]);
  },
);

test.each(['2.1.0', '^2.1.0', '2.x', 'latest'])('a link to version %s needs no remark', (version) => {
  expect(withLink(`version: ${version}`)).toEqual([]);
});

test('the values that a parameter gets from another channel are assumed', () => {
  const pages = { 'channels/A': 'address: a.{t}\nparameters: { t: { enum: [x] } }', 'channels/B': 'address: b.{t}' };

  expect(remarksOf(pages)).toMatchObject([{ code: 'catalog-borrowed-values', part: 'channels/B/index.md' }]);
});
