import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Design, PlannedSubject } from './document.ts';
import { Coverage, type Capture } from './match/coverage.ts';

/** A subject with its declared durability. */
export interface AuditRow {
  subject: string;
  purpose: string;
  owner: string;
  stored: { stream: string; extent: 'all' | 'part'; storage: 'file' | 'memory'; replicas: number }[];
  /** Whether the streams match the declared durability. */
  fits: boolean;
  /** How the subject's streams differ from its declared durability, as part of a sentence; empty if they match it. */
  says: string;
  perSecond: number | null;
  /** Bytes written per day by all replicas. `null` if rate or size is unknown, 0 if nothing is stored. */
  bytesPerDay: number | null;
}

export interface AuditColumn {
  /** Sorted so that rows whose streams do not match the declared durability come first. */
  rows: AuditRow[];
  fitting: number;
  /** The planned message rate of the rows, formatted by `formatRate`. */
  rates: string;
  bytesPerDay: number;
}

/**
 * Groups the subjects by their declared durability (loss-tolerant or loss-critical), and compares each with the streams
 * that store it.
 */
export interface Audit {
  tolerant: AuditColumn;
  critical: AuditColumn;
  /** Subjects without a declared durability. */
  undeclared: AuditColumn;
}

/** Formats the planned messages per second of some subjects, and mentions missing rates. */
export function formatRate(rates: readonly (number | null | undefined)[]): string {
  const known = rates.filter((rate) => rate != null);
  if (known.length === 0 && rates.length > 0) return 'rates not given';
  const sum = `${formatCount(known.reduce((total, rate) => total + rate, 0))} messages/s`;
  const missing = rates.length - known.length;
  return missing === 0 ? sum : `${sum}, ${formatCountOf(missing, 'rate')} not given`;
}

export function auditDesign(design: Design): Audit {
  const coverage = new Coverage(design);
  const streams = new Map(design.streams.map((stream) => [stream.name, stream]));
  const rowOf = (planned: PlannedSubject): AuditRow => {
    const captures = coverage.capturesOf(planned.subject);
    const stored = captures.map(({ stream, extent }): AuditRow['stored'][number] => ({
      stream,
      extent,
      storage: streams.get(stream)?.['storage'] === 'memory' ? 'memory' : 'file',
      replicas: Math.max(1, Number(streams.get(stream)?.['num_replicas'] ?? 1)),
    }));
    const difference = overlapOf(captures) ?? saying(planned, stored, coverage.isStored(planned.subject));
    const { rate, size } = planned;
    const copies = stored.reduce((sum, item) => sum + item.replicas, 0);
    return {
      subject: planned.subject,
      purpose: planned.purpose ?? '',
      owner: planned.owner ?? '',
      stored,
      fits: difference === '',
      says: difference,
      perSecond: rate ?? null,
      bytesPerDay: copies === 0 ? 0 : rate === undefined || size === undefined ? null : rate * size * 86_400 * copies,
    };
  };
  const column = (durability: PlannedSubject['durability']): AuditColumn => {
    const all = design.subjects.filter((subject) => subject.durability === durability).map(rowOf);
    const rows = [...all.filter((row) => !row.fits), ...all.filter((row) => row.fits)];
    return {
      rows,
      fitting: rows.filter((row) => row.fits).length,
      rates: formatRate(rows.map((row) => row.perSecond)),
      bytesPerDay: rows.reduce((sum, row) => sum + (row.bytesPerDay ?? 0), 0),
    };
  };
  return { tolerant: column('loss-tolerant'), critical: column('loss-critical'), undeclared: column(undefined) };
}

/**
 * Describes an overlap between the streams of a subject. The server refuses overlapping streams, so one of them cannot
 * exist.
 */
function overlapOf(captures: readonly Capture[]): string | null {
  for (const [at, { stream, by }] of captures.entries()) {
    const other = captures
      .slice(0, at)
      .find((capture) => capture.by.some((a) => by.some((b) => subjectsCollide(a, b))));
    if (other !== undefined) return `${other.stream} and ${stream} overlap, so the server refuses one of them`;
  }
  return null;
}

function saying({ durability, keep }: PlannedSubject, stored: AuditRow['stored'], isWhole: boolean): string {
  if (durability === 'loss-tolerant') {
    return stored.length === 0 || keep !== undefined
      ? ''
      : `stored in ${stored.map((item) => item.stream).join(', ')} although it is loss-tolerant`;
  }
  if (durability !== 'loss-critical') return '';
  if (stored.length === 0) return 'not stored';
  if (!isWhole) return `${stored[0]?.stream ?? ''} stores only some of its values`;
  // The streams do not overlap, so each message is in only one stream. The subject is therefore only as durable as the
  // least durable of its streams.
  if (stored.some((item) => item.storage === 'memory')) return 'stored only in memory: lost when all servers restart';
  if (stored.some((item) => item.replicas === 1)) return 'one replica: not available while its server is down';
  return '';
}
