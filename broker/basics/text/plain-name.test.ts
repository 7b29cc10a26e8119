import { expect, test } from 'vitest';
import { plainName } from './plain-name.ts';

test.each([
  ['my orders', 'my-orders'],
  [' fulfilment  jobs ', 'fulfilment-jobs'],
  ['my.orders', 'my-orders'],
  ['Größe (neu)', 'Grosse-neu'],
  ['заказы', null],
  ['***', null],
])('proposes for %j the name %j', (typed, name) => expect(plainName(typed)).toBe(name));
