import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import type { Tried } from '../../model/isolation/access.ts';
import { describeAccess, describeAccesses } from '../../model/isolation/describe.ts';
import type { Isolation, Pair } from '../../model/isolation/isolation.ts';
import type { TenantReach } from '../../model/isolation/tenants.ts';

const MAX_SUBJECTS = 3;

/**
 * Formats the output of `jetlab design isolation`.
 *
 * @param tried the result of trying each access on a server. The key is the sentence that describes the access
 */
export function isolationLines(
  { roles, pairs, withoutRole }: Isolation,
  tenants: readonly TenantReach[],
  tried: ReadonlyMap<string, Tried> | null,
  style: Style,
): string[] {
  const all = roles.length * (roles.length - 1);
  const lines = pairs.flatMap((pair) => pairLines(pair, tried, style));
  const open = pairs.filter((pair) => pair.reads.more + pair.writes.more > 0).length;
  return [
    ...lines,
    ...tenants.map(
      (tenant) =>
        `${style.late('!')} Each client with the role ${tenant.role} can use the subjects of all tenants: ${[wordsOf('read', tenant.reads), wordsOf('write', tenant.writes)].filter(Boolean).join('; ')}.`,
    ),
    ...(withoutRole.length === 0
      ? []
      : [
          `${style.late('?')} Nobody can tell what these may do, because they have no role: ${withoutRole.join(', ')}.`,
        ]),
    `${formatCountOf(roles.length, 'role')}, ${formatCountOf(all, 'pair')}: ${formatCount(all - pairs.length)} apart, ${formatCount(pairs.length - open)} as planned, ${formatCount(open)} with more than planned.`,
  ];
}

function pairLines({ reads, writes }: Pair, tried: ReadonlyMap<string, Tried> | null, style: Style): string[] {
  const accesses = [...reads.accesses, ...writes.accesses];
  const more = accesses.filter((access) => !access.isPlanned);
  const lines =
    tried === null
      ? describeAccesses(more).map((text) => `${style.late('!')} ${text}`)
      : accesses.flatMap((access) => {
          const text = describeAccess(access);
          const result = tried.get(text);
          if (result === undefined || (access.isPlanned && result.isAllowed)) return [];
          return [
            `${access.isPlanned ? ' ' : style.late('!')} ${text}`,
            `    ${result.isAllowed ? 'server: yes.' : style.bad('server: no.')} ${result.evidence}`,
          ];
        });
  const hidden = reads.more + writes.more - more.length;
  return hidden > 0 ? [...lines, `  and ${formatCount(hidden)} more of this pair`] : lines;
}

function wordsOf(does: string, subjects: readonly string[]): string {
  if (subjects.length === 0) return '';
  const more = subjects.length - MAX_SUBJECTS;
  return `${does} ${subjects.slice(0, MAX_SUBJECTS).join(', ')}${more > 0 ? ` and ${formatCount(more)} more` : ''}`;
}
