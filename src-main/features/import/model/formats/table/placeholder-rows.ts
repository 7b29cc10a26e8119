import { unescapeMarkdown } from '#basics/text/markdown.ts';
import { PLACEHOLDER_TYPES, type Placeholder } from '#features/design/model/document.ts';
import { readNumber } from '#features/design/model/table/read-number.ts';
import type { Found } from '../../found.ts';
import { remark } from '../../remarks/remark.ts';
import { isNoName, isPlainName } from '../../values/plain-names.ts';
import { plainCell, type TableRow } from './table-text.ts';

/** Reads a row with the columns Name, Type, Values and Distinct. A row without a name gives nothing. */
export function readPlaceholder({ cells, line }: TableRow, { remarks }: Found): Placeholder[] {
  const [name = '', written = '', listed = '', count = ''] = cells.map((cell) => (cell === '-' ? '' : plainCell(cell)));
  if (name === '') {
    if (cells.some(Boolean)) remarks.push(remark('row-without-name', line, { item: 'placeholder' }));
    return [];
  }
  const [, word = '', form = ''] = /^(\w+)(?: `(.*)`)?$/.exec(cells[1] ?? '') ?? [];
  const type = PLACEHOLDER_TYPES.find((type) => type === word.toLowerCase()) ?? 'string';
  if (type !== word.toLowerCase()) remarks.push(remark('type-cell-as-string', line, { written }));
  const values = listed === '' ? [] : listed.split(listed.includes(', ') ? ', ' : ',');
  for (const value of values.filter((one) => !isPlainName(one) || (values.length === 1 && isNoName(one))))
    remarks.push(remark('cell-as-one-value', line, { value, name }));
  const [distinct, range] = [readNumber(count), rangeOf(form)];
  if (count !== '' && !Number.isInteger(distinct)) remarks.push(remark('cell-no-integer', line, { text: count }));
  if (form !== '' && type === 'integer' && !range) remarks.push(remark('cell-no-range', line, { text: form }));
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
