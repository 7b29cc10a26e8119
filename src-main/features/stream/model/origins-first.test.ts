import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { originsFirst } from './origins-first.ts';

const streamOf = (name: string, origins: string[]) => ({
  config: { name, sources: origins.map((origin) => ({ name: origin })) },
});
const namesOf = (streams: ReturnType<typeof streamOf>[]) => originsFirst(streams).map(({ config }) => config.name);

test('each stream comes once, and after all streams that it sources', async () => {
  // A stream sources only streams with a lower number, so there is no circle.
  const shuffled = fc
    .array(fc.array(fc.nat(), { maxLength: 3 }), { minLength: 1 })
    .map((picks) => picks.map((own, at) => streamOf(`S${at}`, at === 0 ? [] : own.map((pick) => `S${pick % at}`))))
    .chain((streams) => fc.shuffledSubarray(streams, { minLength: streams.length }));

  await fc.assert(
    fc.property(shuffled, (streams) => {
      const names = namesOf(streams);

      expect(names.toSorted()).toEqual(streams.map(({ config }) => config.name).toSorted());
      for (const { config } of streams)
        for (const origin of config.sources)
          expect(names.indexOf(origin.name)).toBeLessThan(names.indexOf(config.name));
    }),
  );
});

test('a circle and a missing origin lose no stream', () => {
  expect(namesOf([streamOf('A', ['B']), streamOf('B', ['A', 'GONE'])])).toEqual(['B', 'A']);
});
