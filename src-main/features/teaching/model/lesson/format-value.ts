import { UNKNOWN } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatClockMs, formatExactLength } from '#basics/text/elapsed.ts';
import { READINGS, type Reading, type Unit, type Value } from './reading.ts';

/** Units in singular and plural. */
const COUNTED: Partial<Record<Unit, [one: string, many: string]>> = {
  messages: ['message', 'messages'],
  nodes: ['node', 'nodes'],
  replicas: ['replica', 'replicas'],
  consumers: ['consumer', 'consumers'],
  listeners: ['listener', 'listeners'],
  members: ['member', 'members'],
  deliveries: ['delivery', 'deliveries'],
  revisions: ['revision', 'revisions'],
  faults: ['fault', 'faults'],
};

/** Formats a measured value with its unit: "4.712 s", "1,204 messages", "3 times", "n2", "yes". */
export function formatValue(value: Value, unit: Unit | 's'): string {
  if (value === null) return UNKNOWN;
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string') return value === '' ? 'nothing' : value;
  if (unit === 's') return formatExactLength(value * 1_000);
  if (unit === 'ms') return formatExactLength(value);
  if (unit === 'time') return formatClockMs(value);
  if (unit === 'times') return value === 1 ? 'once' : value === 2 ? 'twice' : `${formatCount(value)} times`;
  if (unit === 'per second') return `${formatCount(value)} per second`;
  const counted = COUNTED[unit];
  return counted ? formatCountOf(value, ...counted) : formatCount(value);
}

export function unitOf({ see }: Pick<Reading, 'see'>): Unit {
  return READINGS[see].unit;
}
