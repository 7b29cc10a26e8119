import { expect, test } from 'vitest';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { directMirrorsOf } from './direct-mirrors.ts';

test.each([
  [{}, {}, false],
  [{ filter_subject: '>' }, { max_msgs: 100 }, false],
  [{ filter_subject: 'a.b' }, {}, true],
  [{ opt_start_seq: 5 }, {}, true],
  [{}, { max_msgs: 99 }, true],
  [{}, { max_age: 1e9 }, true],
])('a mirror with %j and the limits %j is partial: %s', (source, limits, isPartial) => {
  const origin = StreamConfig.parse({ name: 'A', max_msgs: 100 });
  const mirror = StreamConfig.parse({ name: 'M', mirror_direct: true, mirror: { name: 'A', ...source }, ...limits });

  expect(directMirrorsOf(origin, [origin, mirror])).toEqual([{ name: 'M', isPartial }]);
});
