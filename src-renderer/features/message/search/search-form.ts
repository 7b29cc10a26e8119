import { parseTime } from '#basics/text/moment.ts';
import type { SearchQuery } from '#features/message/model/message.ts';

/** The search conditions as typed. Empty fields are ignored. */
export interface SearchForm {
  text: string;
  isRegex: boolean;
  isCaseSensitive: boolean;
  path: string;
  equals: string;
  headerName: string;
  headerValue: string;
  minSize: string;
  maxSize: string;
  from: string;
  to: string;
}

export const EMPTY_FORM: SearchForm = {
  text: '',
  isRegex: false,
  isCaseSensitive: false,
  path: '',
  equals: '',
  headerName: '',
  headerValue: '',
  minSize: '',
  maxSize: '',
  from: '',
  to: '',
};

export type FormProblems = Partial<Record<keyof SearchForm, string>>;

/** Converts the search form to a query, or returns the problem of each invalid field. */
export function queryOf(
  form: SearchForm,
  filter: string | null,
  now: number,
): { query: SearchQuery } | { problems: FormProblems } {
  const problems: FormProblems = {};
  const size = (field: 'minSize' | 'maxSize'): number | null => {
    const text = form[field].trim();
    if (text === '') return null;
    if (!/^\d{1,12}$/.test(text)) problems[field] = 'Enter a whole number of bytes.';
    return Number(text);
  };
  const time = (field: 'from' | 'to'): number | null => {
    if (form[field].trim() === '') return null;
    const at = parseTime(form[field], now);
    if (at === null) problems[field] = 'Enter a time, for example 14:32, 2026-11-21 or 5 m ago.';
    return at;
  };
  const [min, max, from, to] = [size('minSize'), size('maxSize'), time('from'), time('to')];
  if (min !== null && max !== null && min > max) problems.maxSize = 'This is smaller than the minimum.';
  if (from !== null && to !== null && from > to) problems.to = 'This is before the start time.';
  if (form.path.trim() === '' && form.equals !== '') problems.path = 'Enter the JSON path of this value.';
  if (form.headerName.trim() === '' && form.headerValue !== '') problems.headerName = 'Enter the header name.';
  if (Object.keys(problems).length > 0) return { problems };
  const { text, isRegex, isCaseSensitive } = form;
  const query: SearchQuery = {
    filter,
    text: text !== '' && !isRegex ? { value: text, isCaseSensitive } : null,
    regex: text !== '' && isRegex ? { pattern: text, isCaseSensitive } : null,
    jsonPath:
      form.path.trim() === '' ? null : { path: asPath(form.path), equals: form.equals === '' ? null : form.equals },
    header: form.headerName.trim() === '' ? null : { name: form.headerName.trim(), contains: form.headerValue },
    size: min === null && max === null ? null : { min, max },
    time: from === null && to === null ? null : { from, to },
  };
  const { filter: _, ...conditions } = query;
  if (Object.values(conditions).every((condition) => condition === null))
    return { problems: { text: 'Enter a search text or another condition.' } };
  return { query };
}

function asPath(typed: string): string {
  const path = typed.trim();
  return path.startsWith('$') ? path : `$.${path}`;
}
