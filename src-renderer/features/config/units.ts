import type { FieldUnit } from '#basics/nats/config-field.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { parseDuration } from '#basics/text/duration.ts';
import type { Unit } from '#renderer/ui/unit-value.ts';

interface NumberUnits {
  units: readonly Unit[];
  /** The initial unit of an empty field. */
  preferred: string;
  parse?: (text: string) => number;
}

const NANOS: readonly Unit[] = [
  { id: 'ns', label: 'ns', factor: 1 },
  { id: 'ms', label: 'ms', factor: 1e6 },
  { id: 's', label: 'seconds', factor: 1e9 },
  { id: 'min', label: 'minutes', factor: 60e9 },
  { id: 'h', label: 'hours', factor: 3_600e9 },
  { id: 'd', label: 'days', factor: 86_400e9 },
];
const BYTES: readonly Unit[] = [
  ...['B', 'KiB', 'MiB', 'GiB', 'TiB'].map((id, index) => ({ id, label: id, factor: 1024 ** index })),
  ...['MB', 'GB', 'TB'].map((id, index) => ({ id, label: id, factor: 1000 ** (index + 2) })),
];
const BITS: readonly Unit[] = [
  { id: 'bit', label: 'bit/s', factor: 1 },
  { id: 'kbit', label: 'kbit/s', factor: 1e3 },
  { id: 'Mbit', label: 'Mbit/s', factor: 1e6 },
  { id: 'Gbit', label: 'Gbit/s', factor: 1e9 },
];
const PLAIN: NumberUnits = { units: [{ id: '', label: '', factor: 1 }], preferred: '' };

/** The preferred unit for specific fields, by field name. It overrides the default unit for durations or sizes. */
const usual: Record<string, string> = {
  max_age: 'd',
  max_msg_size: 'MiB',
  max_bytes: 'GiB',
  inactive_threshold: 'min',
  duplicate_window: 'min',
};

/** Returns the units that the input of a numeric field offers; `null` if the field is not numeric. */
export function numberUnits(unit: FieldUnit, field = ''): NumberUnits | null {
  const found = unitsOf(unit);
  const preferred = Object.hasOwn(usual, field) ? usual[field] : undefined;
  return found && preferred !== undefined ? { ...found, preferred } : found;
}

function unitsOf(unit: FieldUnit): NumberUnits | null {
  switch (unit) {
    case 'nanos':
      return { units: NANOS, preferred: 's', parse: parseDuration };
    case 'bytes':
      return { units: BYTES, preferred: 'GiB', parse: parseBytes };
    case 'bits-per-second':
      return { units: BITS, preferred: 'Mbit' };
    case 'count':
    case 'sequence':
      return PLAIN;
    default:
      return null;
  }
}
