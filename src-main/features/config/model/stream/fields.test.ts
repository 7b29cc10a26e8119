import { expect, test } from 'vitest';
import { compareVersions, isKnownTo } from '#basics/nats/config-field.ts';
import { newStreamConfig, StreamConfig, streamFields, streamIntents, withStreamDefaults } from './index.ts';

test('the catalogue has each of the 38 fields once', () => {
  const names = streamFields.map((field) => field.name);

  expect(names.toSorted()).toEqual(Object.keys(StreamConfig.shape).toSorted());
  expect(new Set(names).size).toBe(38);
});

test('the default of a choice is one of its values', () => {
  for (const field of streamFields.filter((field) => field.unit === 'choice')) {
    expect(field.choices?.map((choice) => choice.value)).toContain(field.default);
  }
});

test('knows which fields an older server version does not support', () => {
  const unknownTo = (version: string) => streamFields.filter((field) => !isKnownTo(version, field)).length;

  expect(unknownTo('2.15.1')).toBe(0);
  expect(unknownTo('2.10.27')).toBe(7);
  expect(isKnownTo(null, { since: '9.0.0' })).toBe(true);
  expect(compareVersions('v2.12.0-RC.1', '2.9.30')).toBe(1);
});

test.each(streamIntents.map((intent) => intent.id))('%s returns a new configuration each time', (intent) => {
  const first = newStreamConfig(intent);
  const second = newStreamConfig(intent, { servers: 1 });

  expect(StreamConfig.parse(first)).toEqual(first);
  expect(second.num_replicas).toBe(1);
  first.metadata = { changed: 'yes' };
  first.subjects?.push('a');
  expect(newStreamConfig(intent)).not.toEqual(first);
});

test('adds the defaults of the server and keeps unknown fields', () => {
  const complete = withStreamDefaults({ name: 'A', max_age: 60e9, max_msgs: 0, of_the_future: [1] });

  expect(complete).toMatchObject({
    subjects: ['A'],
    duplicate_window: 60e9,
    max_msgs: -1,
    max_bytes: -1,
    num_replicas: 1,
    of_the_future: [1],
  });
});
