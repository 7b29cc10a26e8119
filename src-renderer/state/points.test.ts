import { expect, test } from 'vitest';
import { POINTS } from '#features/cluster/model/points.ts';

const files = import.meta.glob<string>('../**/*.tsx', { query: '?raw', import: 'default', eager: true });
const sources = Object.values(files).join('\n');
const has = (feature: string) => Object.keys(files).some((path) => path.startsWith(`../features/${feature}/`));
/** A build without Play lacks the whole Designer, and one without lessons their screens. */
const names = Object.keys(POINTS).filter(
  (name) => (has('play') || !name.startsWith('designer.')) && (has('teaching') || !name.startsWith('lease.')),
);

/**
 * Matches the point names that are built at run time, and so do not occur literally in the sources: those of the Learn
 * screen's tabs, the navigation rail's entries, a stream's tabs, links and nodes.
 */
const MADE = [/^lab\./, /^rail\./, /^stream\.(overview|messages|consumers|config)$/, /^link\./, /^node\./];

test('every point exists on a screen', () => {
  const missing = names.filter(
    (name) => !MADE.some((made) => made.test(name)) && !sources.includes(`pointMark('${name}')`),
  );

  expect(missing).toEqual([]);
});

test('every button of a node that has a point is marked', () => {
  const parts = new Set(names.flatMap((name) => /^node\.n1\.(.+)$/.exec(name)?.[1] ?? []));

  for (const part of parts) expect(sources).toContain(`mark('${part}')`);
});
