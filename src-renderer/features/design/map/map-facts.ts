/** Whether a stream stores `all` concrete subjects that a planned subject can match, or only `part` of them. */
export type Take = 'all' | 'part';

/** What a row of the subject map shows about its subject, or about all subjects of a folded branch. */
export interface RowFacts {
  /**
   * The durability that the design declares: whether losing a message is critical or tolerated. `mixed` is for a folded
   * branch with both kinds of subject, and `null` means that nothing is declared.
   */
  declared: 'critical' | 'tolerant' | 'mixed' | null;
  captured: 'stream' | 'part' | 'core' | 'overlap';
  /**
   * How well the streams match the declared durability. `down` is an error: streams overlap, or a critical subject is
   * not fully stored. `late` is a warning: a loss-tolerant subject is stored.
   */
  verdict: 'fits' | 'late' | 'down';
  /**
   * How much of the subject each stream stores, in the order of the streams' columns; `undefined` where a stream stores
   * nothing of it.
   */
  lanes: readonly (Take | undefined)[];
  /** The column indexes of the streams that overlap on this subject. Empty if there is no overlap. */
  conflict: readonly number[];
  consumers: readonly string[];
  /** Messages a second as last sampled; `null` while nothing is sampled. */
  rate: number | null;
}

/** A lane is the column of one stream on the subject map. Its bars mark the subjects that the stream stores. */
export interface Lane {
  stream: string;
  /**
   * Whether the stream exists on the servers (`live`) or only in the design (`draft`). The bars of a draft are dashed.
   */
  state: 'draft' | 'live';
  inConflict: boolean;
}

export const capturedLabels: Record<RowFacts['captured'], string> = {
  stream: 'Stream',
  part: 'Partly',
  core: 'Core only',
  overlap: 'Overlap',
};

export const declaredLabels: Record<NonNullable<RowFacts['declared']>, string> = {
  critical: 'Critical',
  tolerant: 'Tolerant',
  mixed: 'Mixed',
};

/** Describes a row of the subject map in words, for screen readers. */
export function describeRow(subject: string, facts: RowFacts, lanes: readonly Lane[]): string {
  const streams = facts.lanes.flatMap((take, i) => (take ? [lanes[i]?.stream ?? ''] : []));
  return [
    subject,
    facts.declared ? declaredLabels[facts.declared].toLowerCase() : 'no class declared',
    facts.conflict.length > 0
      ? `overlap of ${facts.conflict.map((i) => lanes[i]?.stream).join(' and ')}`
      : streams.length > 0
        ? `${facts.captured === 'part' ? 'partly stored' : 'stored'} by ${streams.join(' and ')}`
        : 'core only',
    facts.consumers.length > 0 ? `consumers ${facts.consumers.join(', ')}` : 'no consumers',
    ...(facts.rate === null ? [] : [`${Math.round(facts.rate)} messages per second`]),
  ].join(', ');
}

/** Maps a message rate to a logarithmic heat level from 0 (no messages) to 5 (about 2,000 a second or more). */
export function heatOf(rate: number): 0 | 1 | 2 | 3 | 4 | 5 {
  if (rate <= 0) return 0;
  return Math.min(5, Math.max(1, Math.floor((Math.log10(rate + 1) + 0.2) / 0.7))) as 1 | 2 | 3 | 4 | 5;
}

/** Length of a rate's bar in CSS pixels, on a log scale: 5,000 a second fills it. */
export function rateWidth(rate: number, max = 40): number {
  return rate <= 0 ? 2 : Math.max(3, Math.min(max, (Math.log10(rate + 1) / Math.log10(5_001)) * max));
}
