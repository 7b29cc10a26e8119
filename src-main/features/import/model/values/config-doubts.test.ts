import { expect, test } from 'vitest';
import { gapsOf } from '../testing/read-import.ts';

const BASE = {
  stream: '"name":"S","subjects":["a"],"storage":"file"',
  consumer: '"durable_name":"d","ack_policy":"explicit"',
};
const HOURS = [0.5, 1, 24, 250, 7 * 24, 14 * 24, 30 * 24, 365 * 24];

test.each([
  ['stream', '"duplicate_window":N'],
  ['stream', '"subject_delete_marker_ttl":N'],
  ['stream', '"consumer_limits":{"inactive_threshold":N}'],
  ['consumer', '"inactive_threshold":N'],
  ['consumer', '"ack_wait":N'],
  ['consumer', '"backoff":[1000000000,N]'],
] as const)('milliseconds are named in a %s with %s, and nanoseconds are not', (kind, field) => {
  const gapsWith = (number: number): string[] => {
    const json = `{${BASE[kind]},${field.replace('N', String(number))}}`;
    return [json, `cat > c.json <<X\n${json}\nX\nnats ${kind} add S --config c.json\n`].map(gapsOf);
  };

  for (const hours of HOURS) {
    for (const gaps of gapsWith(hours * 3.6e6)) expect(gaps).toContain('has no unit');
    for (const gaps of gapsWith(hours * 3.6e12)) expect(gaps).not.toContain('has no unit');
  }
});
