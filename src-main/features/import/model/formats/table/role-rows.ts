import { unescapeMarkdown } from '#basics/text/markdown.ts';
import type { Design } from '#features/design/model/document.ts';
import { REPLIES, UNRESTRICTED } from '#features/design/model/export/unrestricted.ts';
import type { Found } from '../../found.ts';
import { reason, remark, type Remark } from '../../remarks/remark.ts';
import { doubtOfName, isNoName } from '../../values/plain-names.ts';
import { saysSubjects } from './column-titles.ts';
import { columnKey } from './column-uses.ts';
import { plainCell, type TableRow } from './table-text.ts';

/** Matches a subject in backticks, with the word or the `!` that allows or denies it. */
const PERMISSION = /(?:\b(?:(not|deny|denied|except)|(allow|allowed|only)):? )?`(!)?([^`]+)`/gi;
const SEPARATOR = /<br\s*\/?>|[,;()]|\b(?:and|or)\b/g;
const SIDES = ['publish', 'subscribe'] as const;

type Role = Design['roles'][number];

/**
 * Reads a row of a table of roles. Leaves out the whole row if a cell has unknown words, because such a word can deny
 * the subjects beside it, and a role without permissions allows every subject.
 */
export function readRole(
  { cells, line }: TableRow,
  heads: readonly string[],
  columns: ReturnType<typeof roleColumns>,
  found: Found,
): Role | null {
  const role: Role = { name: plainCell(cells[columns.role] ?? '') };
  if (cells.every((cell) => cell === '')) return null;
  if (role.name === '') {
    found.leftOut(cells.map(plainCell).filter(Boolean).join(' '), line, reason('row-without-name', { item: 'role' }));
    return null;
  }
  const assumptions: Remark[] = [];
  for (const side of SIDES) {
    const [title, cell = ''] = [heads[columns[side]], cells[columns[side]]];
    if (title === undefined || cell === UNRESTRICTED) continue;
    const unknown = cell.replaceAll(PERMISSION, '').replaceAll(SEPARATOR, '').trim();
    const mayReply = side === 'publish' && unknown === REPLIES;
    if (mayReply) role.allow_responses = true;
    if (mayReply && cell === REPLIES) continue;
    if (unknown !== '' && !mayReply) {
      found.leftOut(`role ${role.name}`, line, reason('words-in-permissions', { title, words: unknown }));
      return null;
    }
    const { allow, deny, implied } = permissionsIn(cell);
    if (allow.length + deny.length === 0)
      assumptions.push(remark('empty-permission-cell', line, { title, role: role.name }));
    else role[side] = { ...(allow.length > 0 && { allow }), ...(deny.length > 0 && { deny }) };
    for (const word of [...allow, ...deny].filter((one) => one === '-' || isNoName(one)))
      assumptions.push(remark('word-as-permission', line, { word, title }));
    for (const subject of implied)
      assumptions.push(remark('implied-denial', line, { title, role: role.name, subject }));
  }
  found.remarks.push(...assumptions);
  if (/[\s,;/]/.test(role.name)) found.remarks.push(...doubtOfName(role.name, 'role', line));
  return role;
}

/** Reads the subjects of a cell. `implied` has those that are denied by the word before an earlier subject. */
function permissionsIn(cell: string): Record<'allow' | 'deny' | 'implied', string[]> {
  const lists: ReturnType<typeof permissionsIn> = { allow: [], deny: [], implied: [] };
  let isDenying = false;
  for (const [, denies, allows, mark, written = ''] of cell.matchAll(PERMISSION)) {
    const subject = unescapeMarkdown(written);
    // An exception from a denial cannot be allowed, because the server lets deny win.
    if (isDenying && !mark && !allows && /^(?:except)?$/i.test(denies ?? '')) lists.implied.push(subject);
    if (denies ?? allows) isDenying = denies !== undefined;
    lists[isDenying || mark ? 'deny' : 'allow'].push(subject);
  }
  return lists;
}

/** The indexes of the columns of a table of roles; -1 for a missing one. */
export function roleColumns(heads: readonly string[]): Record<'role' | (typeof SIDES)[number], number> {
  const column = (...titles: string[]): number => heads.findIndex((head) => titles.includes(columnKey(head)));
  return { role: column('role', 'user'), publish: column('publish'), subscribe: column('subscribe') };
}

/** Whether a row of a sheet has the titles of a table of roles, and not those of a table of subjects. */
export function isRoleTable(heads: readonly string[]): boolean {
  const { role, publish } = roleColumns(heads);
  return role >= 0 && publish >= 0 && !heads.some(saysSubjects);
}
