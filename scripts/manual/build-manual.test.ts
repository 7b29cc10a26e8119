import { expect, test } from 'vitest';
import { manualFiles } from './build-manual.ts';

test('each link and picture of the built manual leads to one of its files, and to a heading there', () => {
  const files = manualFiles();
  const links = [...files].flatMap(([page, content]) =>
    page.endsWith('.html')
      ? Array.from(String(content).matchAll(/<(?:a href|img src)="([^"#]*)(?:#([^"]+))?"/g), ([, to, part]) => ({
          page,
          to,
          part,
        }))
      : [],
  );

  expect(links.length).toBeGreaterThan(500);
  const leadsNowhere = ({ page, to, part }: (typeof links)[number]) =>
    part === undefined ? !files.has(to ?? '') : !String(files.get(to || page)).includes(` id="${decodeURI(part)}"`);
  expect(links.filter(leadsNowhere)).toEqual([]);
});
