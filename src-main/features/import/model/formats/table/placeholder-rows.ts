import { unescapeMarkdown } from '#domain/text/markdown.ts';
import { PLACEHOLDER_TYPES, type Placeholder } from '#features/design/model/document.ts';
import { readNumber } from '#features/design/model/table/read-number.ts';
import type { Found } from '../../found.ts';
import { assumed, leftOut } from '../../remarks/remark.ts';
import { isNoName, isPlainName } from '../../values/plain-names.ts';
import { plainCell, type TableRow } from './table-text.ts';

/** Reads a row with the columns Name, Type, Values and Distinct. A row without a name gives nothing. */
export function readPlaceholder({ cells, line }: TableRow, { remarks }: Found): Placeholder[] {
  const [name = '', written = '', listed = '', count = ''] = cells.map((cell) => (cell === '-' ? '' : plainCell(cell)));
  if (name === '') {
    if (cells.some(Boolean)) remarks.push(leftOut('The row names no placeholder.', line));
    return [];
  }
  const [, word = '', form = ''] = /^(\w+)(?: `(.*)`)?$/.exec(cells[1] ?? '') ?? [];
  const type = PLACEHOLDER_TYPES.find((type) => type === word.toLowerCase()) ?? 'string';
  if (type !== word.toLowerCase()) remarks.push(assumed(`Jetlab reads the type “${written}” as string.`, line));
  const values = listed === '' ? [] : listed.split(listed.includes(', ') ? ', ' : ',');
  for (const value of values.filter((one) => !isPlainName(one) || (values.length === 1 && isNoName(one))))
    remarks.push(assumed(`Jetlab takes “${value}” as one value of ${name}.`, line));
  const [distinct, range] = [readNumber(count), rangeOf(form)];
  if (count !== '' && !Number.isInteger(distinct)) remarks.push(leftOut(`“${count}” is no whole number.`, line));
  if (form !== '' && type === 'integer' && !range) remarks.push(leftOut(`“${form}” is no range such as 1..5.`, line));
  return [
    {
      name: name.replaceAll(/[{}]/g, ''),
      type,
      ...(values.length === 0 ? {} : type === 'enum' ? { values } : { examples: values }),
      ...(form === '' ? {} : type === 'integer' ? range : { pattern: unescapeMarkdown(form) }),
      ...(Number.isInteger(distinct) && { distinct }),
    },
  ];
}

function rangeOf(form: string): { min?: number; max?: number } | null {
  const [, min, max] = /^(-?\d*)\.\.(-?\d*)$/.exec(form) ?? [];
  if (min === undefined) return null;
  return { ...(min === '' ? {} : { min: Number(min) }), ...(max === '' ? {} : { max: Number(max) }) };
}
