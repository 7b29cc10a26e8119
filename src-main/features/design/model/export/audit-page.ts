import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { markdownCell, markdownCode } from '#basics/text/markdown.ts';
import { auditDesign, type AuditColumn, type AuditRow } from '../audit.ts';
import type { Design } from '../document.ts';
import { table } from './markdown.ts';

/** The audit as a page with two columns: subjects that may lose messages, and subjects that must not. */
export function auditPage(design: Design): string {
  const { tolerant, critical, undeclared } = auditDesign(design);
  const out = [`# Audit of ${markdownCell(design.name)}`, ''];
  const rows = Array.from({ length: Math.max(tolerant.rows.length, critical.rows.length) }, (_, at) => [
    ...halfOf(tolerant.rows[at]),
    ...halfOf(critical.rows[at]),
  ]);
  table(out, ['Loss-tolerant', 'As stored', 'Loss-critical', 'As stored'], rows);
  out.push(`Loss-tolerant: ${sumOf(tolerant)}.`, '', `Loss-critical: ${sumOf(critical)}.`, '');
  if (undeclared.rows.length > 0) {
    out.push('## Not declared', '');
    table(out, ['Subject', 'As stored'], undeclared.rows.map(halfOf));
  }
  return `${out.join('\n').trimEnd()}\n`;
}

function halfOf(row: AuditRow | undefined): string[] {
  if (row === undefined) return ['', ''];
  const where = row.stored.map((item) => `${item.stream}${item.extent === 'part' ? ' (part)' : ''}, R${item.replicas}`);
  const volume = row.bytesPerDay === null || row.bytesPerDay === 0 ? [] : [`${formatBytes(row.bytesPerDay)}/day`];
  const reported = markdownCell([...(where.length > 0 ? where : ['core only']), ...volume].join(', '));
  return [markdownCode(row.subject), row.fits ? reported : `**${reported}**: ${markdownCell(row.says ?? '')}`];
}

function sumOf({ rows, fitting, rates, bytesPerDay }: AuditColumn): string {
  const unknown = rows.filter((row) => row.bytesPerDay === null).length;
  const isStored = rows.some((row) => row.stored.length > 0);
  const parts = [
    `${fitting} of ${rows.length} as declared`,
    rates,
    isStored ? (bytesPerDay === 0 ? 'volume not known' : `${formatBytes(bytesPerDay)} stored a day`) : 'not stored',
  ];
  if (unknown > 0 && bytesPerDay > 0) parts.push(`without ${formatCount(unknown)} of unknown rate or size`);
  return parts.join(', ');
}
