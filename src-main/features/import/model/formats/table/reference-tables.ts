import { unescapeMarkdown } from '#basics/text/markdown.ts';
import type { Design } from '#features/design/model/document.ts';
import type { Found } from '../../found.ts';
import type { ReadLine } from '../../imported-design.ts';
import { remark } from '../../remarks/remark.ts';
import { columnKey } from './column-uses.ts';
import { readPlaceholder } from './placeholder-rows.ts';
import { isRoleTable, readRole, roleColumns } from './role-rows.ts';
import { plainCell, type TextTable } from './table-text.ts';

export type Reference = Pick<Design, 'placeholders' | 'streams' | 'consumers' | 'mappings' | 'roles'>;

/** Matches a destination of a mapping, in code or with dots, and its weight. */
const DESTINATION = /(?:`([^`]+)`|([^\s,;`%]+\.[^\s,;`]+))(?:\s*(\d+(?:\.\d+)?)%)?/g;

/**
 * Reads a table of mappings, roles or placeholders in the form of Jetlab's Markdown export. Returns `false` for any
 * other table.
 */
export function readReference({ heads, rows, isOnPage }: TextTable, into: Reference, found: Found): boolean {
  const titles = heads.map(columnKey);
  const column = (pattern: RegExp): number => titles.findIndex((title) => pattern.test(title));
  const [from, to] = [column(/^from$/), column(/^to$/)];
  const { role, publish, subscribe } = roleColumns(heads);
  const isPlaceholders = ['name', 'type', 'values', 'distinct'].every((title, at) => titles[at] === title);
  // Columns titled From and To can also hold service names. Take them as mappings only if the table has no subject
  // column and each From cell looks like a subject.
  const isMappings =
    from >= 0 &&
    to >= 0 &&
    column(/^(?:subjects?|topics?)$/) < 0 &&
    rows.every(({ cells }) => /[`.]/.test(cells[from] ?? ''));
  if (!isPlaceholders && !isMappings && !(isOnPage ? role >= 0 && publish >= 0 : isRoleTable(heads))) return false;
  const used = isPlaceholders ? [0, 1, 2, 3] : isMappings ? [from, to] : [role, publish, subscribe];
  const others = heads.filter((head, at) => !used.includes(at) && head !== '');
  if (others.length > 0) found.remarks.push(remark('unused-columns', null, { titles: others }));
  // Report the reading as an assumption unless each destination ends with a weight, as in Jetlab's own export.
  if (isMappings && !rows.every(({ cells }) => (cells[to] ?? '').endsWith('%')))
    found.remarks.push(remark('columns-as-mappings', rows[0]?.line, { from: heads[from] ?? '', to: heads[to] ?? '' }));
  if (!isPlaceholders && !isMappings && subscribe < 0) found.remarks.push(remark('no-subscribe-column', rows[0]?.line));
  for (const { cells, line } of rows) {
    const cell = (at: number): string => plainCell(cells[at] ?? '');
    const put = (is: ReadLine['is'], name: string): void =>
      void found.lines.push({ part: found.part, line, found: name, is, became: name, why: [] });
    for (const extra of cells.filter((text, at) => text !== '' && !heads[at]))
      found.remarks.push(remark('cell-without-column', line, { text: extra }));
    if (isPlaceholders) {
      into.placeholders.push(...readPlaceholder({ cells, line }, found));
    } else if (isMappings) {
      const targets = [...(cells[to] ?? '').matchAll(DESTINATION)];
      const subject = cell(from);
      into.mappings.push({
        subject,
        to: targets.map(([, target, plain = '', weight]) => ({
          subject: unescapeMarkdown(target ?? plain),
          ...(weight === undefined || weight === '100' ? {} : { weight: Number(weight) }),
        })),
      });
      if (/[^\s,;]/.test((cells[to] ?? '').replaceAll(DESTINATION, '')))
        found.remarks.push(remark('beside-destinations', line, { text: cell(to) }));
      put('mapping', subject);
    } else {
      const read = readRole({ cells, line }, heads, { role, publish, subscribe }, found);
      if (read === null) continue;
      into.roles.push(read);
      put('role', read.name);
    }
  }
  return true;
}
