import { z } from 'zod';
import type { StreamConfig, StreamSource } from '#basics/nats/stream-config/schema.ts';

/** The facts about one mirror or source of a stream, compared with the origin that it copies from. */
export const CopyFacts = z.object({
  name: z.string(),
  isMirror: z.boolean(),
  /** The filters with which the mirror or source copies its origin; empty if it copies everything. */
  filters: z.array(z.string()),
  /** The configured start sequence; 0 if there is none. */
  startSeq: z.number(),
  /** The lag that the copy itself reports. It stays 0 while the copy has no contact with its origin. */
  lag: z.number(),
  activeMs: z.number().nullable(),
  error: z.string().nullable(),
  origin: z.discriminatedUnion('at', [
    z.object({ at: z.literal('missing') }),
    z.object({ at: z.literal('unknown'), because: z.string() }),
    z.object({
      at: z.literal('told'),
      messages: z.number(),
      first_seq: z.number(),
      last_seq: z.number(),
      /** A sequence at which a mirror's message differs from the origin's, or that a source has skipped. */
      differsAt: z.number().optional(),
      /**
       * Set if the origin has been recreated, or has lost its storage, since it stored the last message that this
       * source copied. The value is the sequence that this message had in the origin.
       */
      earlierSeq: z.number().optional(),
      /** Set if the origin was created after the stream that copies it. */
      isYounger: z.literal(true).optional(),
      /** When a younger origin was created, in milliseconds since the epoch. */
      createdAt: z.number().optional(),
      /** Whether the origin has any message that matches the copy's filters; missing if that was not looked up. */
      isMatched: z.boolean().optional(),
      /** The subjects under which the origin stores messages; `null` if unknown. */
      subjects: z.array(z.string()).nullable(),
    }),
  ]),
  /** The sequence of the origin up to which the stream has copied; `null` if unknown. */
  position: z.number().nullable(),
  /**
   * Whether the copy lacks a message of the origin that matches its filters. If so, `forMs` is how long that message
   * has waited, and `bytes` is its size with its headers, if it was read. `false` if it lacks none; `null` if
   * unknown.
   */
  lacks: z.union([z.literal(false), z.object({ forMs: z.number(), bytes: z.number().optional() })]).nullable(),
});
export type CopyFacts = z.infer<typeof CopyFacts>;

/** The streams that a stream copies. */
export function originsIn({ mirror, sources }: Partial<Pick<StreamConfig, 'mirror' | 'sources'>>): StreamSource[] {
  return [mirror ?? [], sources ?? []].flat();
}

/** The filters with which a mirror or source copies its origin; empty if it copies everything. */
export function filtersOfCopy({ filter_subject: filter, subject_transforms: transforms }: StreamSource): string[] {
  const filters = transforms?.length ? transforms.map(({ src }) => src || '>') : [filter || '>'];
  return filters.includes('>') ? [] : filters;
}

type Report = Pick<CopyFacts, 'name' | 'lag' | 'activeMs' | 'error'>;

/**
 * Returns the facts about one mirror or source that are known from the copying stream alone, without asking the origin.
 * If several sources have the same name, their reports cannot be told apart, because the server lists them in any
 * order. The report with the longest time since contact is then used.
 */
export function ownFacts(
  config: Partial<StreamConfig>,
  from: StreamSource,
  reports: readonly Report[],
): Omit<CopyFacts, 'origin' | 'position' | 'lacks'> {
  const silence = ({ activeMs }: Report): number => activeMs ?? Number.MAX_VALUE;
  const [worst] = reports.filter(({ name }) => name === from.name).toSorted((a, b) => silence(b) - silence(a));
  return {
    name: from.name,
    isMirror: config.mirror === from,
    filters: filtersOfCopy(from),
    startSeq: from.opt_start_seq ?? 0,
    lag: worst?.lag ?? 0,
    activeMs: worst?.activeMs ?? null,
    error: worst?.error ?? null,
  };
}

/** Whether a mirror or source stores messages under other subjects. A transform without a destination only filters. */
export function renamesSubjects(origin: StreamSource | null | undefined): boolean {
  return (origin?.subject_transforms ?? []).some(({ dest }) => dest);
}

/**
 * A mirror or source counts as late if it has lacked a message or contact for this long. Normally it gets a message
 * within milliseconds, and has contact with its origin every second.
 */
export const COPY_LATE_MS = 3_000;
