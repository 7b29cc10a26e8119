import type { AnyField } from '../config-draft.ts';
import { objectParts, type ObjectPart } from '../fields/object-parts.ts';
import { scanJson } from './scan-json.ts';

interface Completion {
  from: number;
  options: { label: string; detail?: string; info?: string }[];
}

/** Suggests field names and values at the caret, from the descriptions in `fields`. */
export function completeConfig(fields: readonly AnyField[], text: string, cursor: number): Completion | null {
  const { spot, positions } = scanJson(text, cursor);
  if (spot.at === 'key') {
    const there = new Set(positions.map((position) => position.path));
    const options = membersOf(fields, spot.parent)
      .filter(({ name }) => !there.has(spot.parent === '' ? name : `${spot.parent}.${name}`))
      .map(({ name, doc, detail }) => ({ label: `"${name}"`, detail, info: doc }));
    return options.length > 0 ? { from: spot.from, options } : null;
  }
  if (spot.at === 'value') {
    const options = valuesOf(fields, spot.path);
    return options.length > 0 ? { from: spot.from, options } : null;
  }
  return null;
}

interface Member {
  name: string;
  doc: string;
  detail: string;
}

function membersOf(fields: readonly AnyField[], parent: string): Member[] {
  if (parent === '')
    return fields.map((field) => ({ name: field.name, doc: field.doc, detail: unitLabels[field.unit] ?? field.unit }));
  return partsAt(parent).map((part) => ({
    name: part.name.split('.')[0] ?? part.name,
    doc: part.doc,
    detail: unitLabels[part.unit] ?? part.unit,
  }));
}

function valuesOf(fields: readonly AnyField[], path: string): Completion['options'] {
  const field = fields.find((field) => field.name === path);
  const unit =
    field?.unit ??
    partsAt(path.split('.').slice(0, -1).join('.')).find((part) => part.name === path.split('.').at(-1))?.unit;
  if (field?.choices) return field.choices.map(({ value, doc }) => ({ label: `"${value}"`, info: doc }));
  switch (unit) {
    case 'switch':
      return [{ label: 'true' }, { label: 'false' }];
    case 'nanos':
      return durations;
    case 'bytes':
      return sizes;
    default:
      return [];
  }
}

/**
 * Returns the editable properties of the object at a path in the configuration. List indexes in the path are ignored.
 */
function partsAt(path: string): readonly ObjectPart[] {
  const names = path.split('.').filter((name) => !/^\d+$/.test(name));
  const last = names.at(-1) ?? '';
  if (names.length === 2 && (last === 'external' || last === 'consumer'))
    return (objectParts[names[0] ?? ''] ?? [])
      .filter((part) => part.name.startsWith(`${last}.`))
      .map((part) => ({ ...part, name: part.name.slice(last.length + 1) }));
  return Object.hasOwn(objectParts, last) ? (objectParts[last] ?? []) : [];
}

const unitLabels: Record<string, string> = {
  nanos: 'nanoseconds',
  'nanos-list': 'list of nanoseconds',
  bytes: 'bytes',
  count: 'number',
  sequence: 'sequence',
  switch: 'true or false',
  choice: 'one of',
  subjects: 'list of subjects',
  texts: 'list of texts',
  time: 'RFC 3339',
  'bits-per-second': 'bits per second',
};

const durations = [
  { label: '1000000000', detail: '1 s' },
  { label: '60000000000', detail: '1 min' },
  { label: '3600000000000', detail: '1 h' },
  { label: '86400000000000', detail: '1 d' },
  { label: '604800000000000', detail: '7 d' },
];
const sizes = [
  { label: '-1', detail: 'no limit' },
  { label: '1048576', detail: '1 MiB' },
  { label: '1073741824', detail: '1 GiB' },
  { label: '21474836480', detail: '20 GiB' },
];
