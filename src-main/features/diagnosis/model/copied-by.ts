import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatFew } from '#basics/text/count.ts';
import { filtersOfCopy, originsIn } from '#features/stream/model/copy-facts.ts';
import type { Cause } from './rule.ts';

/** A stream that mirrors or sources another one. Without filters, it copies all subjects. */
export const CopyingStream = z.object({ name: z.string(), filters: z.array(z.string()) });
export type CopyingStream = z.infer<typeof CopyingStream>;

/** Returns those of an account's streams that mirror or source its stream `origin`. */
export function copiesOf(origin: string, streams: readonly StreamConfig[]): CopyingStream[] {
  return streams.flatMap((config) =>
    originsIn(config)
      .filter((from) => from.name === origin && !from.external?.api)
      .map((from) => ({ name: config.name, filters: filtersOfCopy(from) })),
  );
}

/** Returns the names of the streams that copy the subject, or that copy anything if no subject is given. */
export function namesOfCopying(streams: readonly CopyingStream[], subject?: string): string[] {
  const takes = ({ filters }: CopyingStream): boolean =>
    subject === undefined || filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));
  return [...new Set(streams.filter(takes).map(({ name }) => name))];
}

/** Describes an interest stream whose messages no listed consumer wants, but that other streams copy. */
export function describeCopiedBy(who: string, names: string[]): Pick<Cause, 'cause' | 'evidence' | 'effect' | 'ways'> {
  return {
    cause: `${who} keeps messages only for its consumers, and is copied by ${formatFew(names)}.`,
    evidence: [{ label: 'retention', value: 'interest' }],
    effect:
      'A mirror or source can read through a consumer that the server does not list. Whether that one exists now was not checked; without it, a new message is deleted at once. The diagnosis of the copy shows its contact.',
    ways: [],
  };
}

/**
 * Returns the sentence that limits a claim that no consumer wants a message.
 *
 * @param copying the streams of the account that copy from the stream; `null` or missing if they are not known
 */
export function unlessCopied(copying: readonly unknown[] | null | undefined): string {
  return copying
    ? 'A mirror or source in another account or domain may still read it through a hidden consumer.'
    : 'A mirror or source may still read it through a hidden consumer: the streams could not be listed with this login, or not in time.';
}
