import { expect, test } from 'vitest';
import { ConsumerConfig, consumerFields, consumerIntents, newConsumerConfig } from './index.ts';

test('the catalogue has each of the 33 public fields once', () => {
  const names = consumerFields.map((field) => field.name);

  expect(names.toSorted()).toEqual(Object.keys(ConsumerConfig.shape).toSorted());
  expect(new Set(names).size).toBe(33);
});

test.each(consumerIntents.map((intent) => intent.id))('%s returns a new configuration each time', (intent) => {
  const config = newConsumerConfig(intent);

  expect(ConsumerConfig.parse(config)).toEqual(config);
  config.metadata = { changed: 'yes' };
  expect(newConsumerConfig(intent)).not.toEqual(config);
});
