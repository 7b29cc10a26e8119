import type { FieldUnit } from '#basics/nats/config-field.ts';
import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { formatChoice } from './format-choice.ts';

/** A value of a configuration in words: "7 d", "20 GiB", "no limit", "orders.>  billing.*". */
export function shownValue(field: { name: string; unit: FieldUnit; unlimited?: number }, value: unknown): string {
  if (value === undefined || value === null || value === '') return 'none';
  if (typeof value === 'number') {
    if (field.unlimited === value) return 'no limit';
    if (field.unit === 'nanos') return value > 0 ? formatDuration(nanosFromWire(Math.round(value))) : 'none';
    if (field.unit === 'bytes') return formatLimitBytes(value);
    if (field.unit === 'bits-per-second') return `${formatCount(value)} bit/s`;
    return formatCount(value);
  }
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (field.unit === 'choice' && typeof value === 'string') return formatChoice(field.name, value);
  if (field.unit === 'nanos-list' && Array.isArray(value))
    return value
      .map((item) => (typeof item === 'number' ? formatDuration(nanosFromWire(Math.round(item))) : '?'))
      .join(', ');
  if (Array.isArray(value) && value.every((item) => typeof item === 'string'))
    return value.length === 0 ? 'none' : value.join('  ');
  if (typeof value === 'string') return value;
  return partsOf(value) || 'none';
}

/** A nested value such as a source: "ORDERS (filter_subject: orders.eu.>)". */
function partsOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(partsOf).join('; ');
  if (typeof value !== 'object' || value === null) return String(value);
  const { name, ...rest } = value as Record<string, unknown>;
  const parts = Object.entries(rest)
    .map(([key, part]) => `${key}: ${typeof part === 'object' ? `[${partsOf(part)}]` : partsOf(part)}`)
    .join(', ');
  return name === undefined ? parts : `${partsOf(name)}${parts && ` (${parts})`}`;
}
