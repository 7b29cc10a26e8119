import { expect, test } from 'vitest';
import { completeSubject } from '#basics/subject/complete.ts';
import type { Placeholder } from '../document.ts';
import { placeholdersByName } from '../placeholder.ts';
import { plannedTokens } from './planned-tokens.ts';

const placeholders: Placeholder[] = [
  { name: 'region', type: 'enum', values: ['eu', 'us'] },
  { name: 'order', type: 'integer', min: 1, max: 9 },
];
const complete = (typed: string, subject: string): string[] =>
  completeSubject(typed, subject, plannedTokens(placeholdersByName(placeholders)));

test.each([
  ['', 'orders.created', ['orders.created']],
  ['or', 'orders.created', ['orders.created']],
  ['orders.cr', 'orders.created', ['orders.created']],
  ['orders.created', 'orders.created', []],
  ['pay', 'orders.created', []],
  ['orders.created.more', 'orders.created', []],
  ['orders.', 'orders.{region}.created', ['orders.eu.created', 'orders.us.created']],
  ['orders.u', 'orders.{region}.created', ['orders.us.created']],
  ['orders.us.', 'orders.{region}.created', ['orders.us.created']],
  ['orders.asia.', 'orders.{region}.created', []],
  ['orders.7', 'orders.{order}', []],
  ['orders.7', 'orders.{order}.paid', ['orders.7.paid']],
  ['orders.seven', 'orders.{order}.paid', []],
  ['', '{region}.{order}.{region}', ['eu.1.eu', 'us.1.eu']],
  ['orders.7.', 'orders.*.paid', ['orders.7.paid']],
  ['or', 'orders.*.paid', ['orders.']],
  ['orders.', 'orders.*.paid', []],
  ['o', 'orders.>', ['orders.']],
  ['orders.a.b', 'orders.>', []],
  ['', '>', []],
])('completes %j for the subject %s to %j', (typed, subject, found) => {
  expect(complete(typed, subject)).toEqual(found);
});
