import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { formatCount, formatFew } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { CopyFacts } from '#features/stream/model/copy-facts.ts';
import { COMPARE_IDS, compareCopy, copiedUpTo, dropsReusedIds } from '../compare-copy.ts';
import { advice, command, lower } from '../format.ts';
import type { Rule } from '../rule.ts';
import { causeOf } from '../trouble.ts';
import { LASTING_MS } from '../watch-time.ts';
import { MAX_ASKED } from './of-consumers.ts';
import type { StreamCase } from './stream-case.ts';

/** The diagnosis rules that compare a mirror, or a stream with sources, with its origins. */
export const COPY_RULES: readonly Rule<StreamCase>[] = [
  {
    code: 'stream.copy-differs',
    replaces: ['JETSTREAM_015'],
    isFor: (streamCase) =>
      streamCase.copies.length > 0 &&
      (copyTroubles(streamCase).length > 0 || streamCase.copies.every(({ lacks }) => lacks !== null)),
    judge(streamCase) {
      const [first, ...more] = copyTroubles(streamCase);
      const { copies } = streamCase;
      const positions = Object.fromEntries(
        copies.map((copy) => [`${copy.name} copied up to`, copiedUpTo(copy) ?? 'unknown']),
      );
      const renewed = copies.filter(mayBeAhead).map(({ name }) => name);
      if (!first && renewed.length > 0)
        return notChecked(
          `Whether it will skip the next messages of ${formatFew(renewed)}`,
          'a source can go on at the sequence that it had reached before its origin began again, and no server reports that',
        );
      const isWhole = copies.every((copy) => copy.lacks === false && copy.error === null && !takesNothing(copy));
      return first
        ? causeOf({ ...first, effect: [first.effect, ...more.map(({ cause }) => cause)].join(' ') }, 'warning')
        : isWhole
          ? ruledOut('No origin has a message for it beyond its position.', positions)
          : null;
    },
  },
  {
    code: 'stream.copy-matches-nothing',
    isFor: (streamCase) => copyTroubles(streamCase).length === 0,
    judge({ who, copies }) {
      const idle = copies.filter(takesNothing);
      if (idle.length === 0) return null;
      return {
        // Only `info`, because the filter may be correct and matching messages may be published later.
        severity: 'info',
        cause: idle.map(({ name, filters }) => `No message stored in ${name} matches ${filters.join(', ')}.`).join(' '),
        evidence: [],
        effect: `${who} copies only what matches.`,
        ways: idle
          .slice(0, MAX_ASKED)
          .map(({ name }) => command(`Compare the filter with the subjects in ${name}`, 'messages', name)),
      };
    },
  },
  {
    code: 'stream.copy-starts-later',
    judge({ who, copies }) {
      const sentences = copies
        .filter(startsLater)
        .flatMap(({ name, startSeq, origin }) =>
          origin.at === 'told'
            ? `${who} is set to begin at sequence ${formatCount(startSeq)} of ${name}, which is at ${formatCount(origin.last_seq)}.`
            : [],
        );
      if (sentences.length === 0) return null;
      return {
        severity: 'warning',
        cause: sentences.join(' '),
        evidence: [],
        effect: 'It skips the messages before that sequence, also new ones.',
        ways: [advice('If it should get them, create another copy with a lower opt_start_seq')],
      };
    },
  },
  {
    code: 'stream.copy-ignores-ttl',
    isFor: ({ bucket, stream }) => bucket === null && stream.config.allow_msg_ttl !== true,
    judge({ who, copies, origins }) {
      const names = new Set(copies.map(({ name }) => name).filter((name) => origins.get(name)?.allow_msg_ttl === true));
      if (names.size === 0) return null;
      return {
        // Only `info`, because an archive is meant to keep such messages.
        severity: 'info',
        cause: `${who} does not have allow_msg_ttl, unlike ${formatFew([...names])}.`,
        evidence: [],
        effect: 'It ignores the Nats-TTL of what it copies, so it can keep a message that has expired at the origin.',
        ways: [],
      };
    },
  },
  {
    code: 'stream.copy-unknown',
    isFor: (streamCase) => streamCase.copies.length > 0 && copyTroubles(streamCase).length === 0,
    judge({ who, copies, stream: { config }, background }) {
      const unsure = copies.filter(({ lacks }) => lacks === null);
      if (unsure.length === 0) return null;
      const because = ({ origin }: CopyFacts): string =>
        origin.at === 'unknown'
          ? origin.because
          : `${origin.at === 'told' ? `the origin is at sequence ${origin.last_seq}, and ` : ''}Jetlab could not compare their messages`;
      return {
        severity: 'info',
        cause: `Whether ${lower(who)} has all messages of ${formatFew(unsure.map(({ name }) => (name === config.name ? `its origin ${name}` : name)))} is unknown.`,
        evidence: unsure.map((item) => ({
          label: item.name,
          value: `lag ${item.lag}${item.activeMs === null ? '' : `, last contact ${formatUptime(item.activeMs)} ago`}; ${because(item)}`,
        })),
        effect: 'Its own lag does not show that: it is 0 without contact too.',
        ways: dropsReusedIds(config) && background.newest?.withId ? [advice(COMPARE_IDS)] : [],
      };
    },
  },
  {
    code: 'stream.origin-unread',
    judge({ copies }) {
      const names = copies.filter(({ origin }) => origin.at === 'unknown').map(({ name }) => name);
      if (names.length === 0) return null;
      return notChecked(`Whether it can copy from ${formatFew(names)}`, 'Jetlab could not read the origin');
    },
  },
];

/**
 * Returns the problems that the stream has with each origin that it mirrors or sources. A newly created stream is not
 * reported as having no contact, because its first contact takes a moment.
 */
function copyTroubles({ who, copies, stream, now }: StreamCase) {
  const isNew = now - Date.parse(stream.created) < LASTING_MS;
  return copies.flatMap((copy) => {
    const isConnecting = isNew && copy.activeMs === null && copy.error === null;
    return (
      compareCopy(who, isConnecting ? { ...copy, activeMs: 0 } : copy, LASTING_MS, {
        config: stream.config,
        leader: stream.cluster.leader,
      }) ?? []
    );
  });
}

/**
 * Whether the filters of a mirror or source seem to match nothing: the origin has messages but none matches, and no
 * message is known to have been copied.
 */
function takesNothing({ origin, filters, position }: CopyFacts): boolean {
  return origin.at === 'told' && origin.messages > 0 && origin.isMatched === false && filters.length > 0 && !position;
}

/** Whether a source may be at a sequence of an earlier origin, which the present one has not reached. */
function mayBeAhead({ origin, position }: CopyFacts): boolean {
  return origin.at === 'told' && (origin.earlierSeq !== undefined || (position === null && origin.last_seq === 0));
}

/** Whether a mirror or source has copied nothing, and will skip the next message of its origin too. */
export function startsLater(copy: CopyFacts): boolean {
  return copy.origin.at === 'told' && copy.startSeq > copy.origin.last_seq + 1 && copiedUpTo(copy) === 0;
}
