import { notChecked, toFigures } from '#basics/check/check-result.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { countSequences, startOf } from '../balance/stream-balance.ts';
import { dropsReusedIds } from '../compare-copy.ts';
import { advice, duration } from '../format.ts';
import type { Rule } from '../rule.ts';
import type { StreamCase } from './stream-case.ts';

/**
 * Finds origin sequences that a source has advanced past without storing a message. Unlike a mirror, a stream with
 * sources assigns its own sequences, so they show no gap.
 */
export const sourceGaps: Rule<StreamCase> = {
  code: 'stream.source-gaps',
  isFor: ({ stream }) => (stream.config.sources ?? []).length > 0,
  judge({ who, stream: { config }, copies, origins: configs, cameAfterCopies: came }) {
    const sources = config.sources ?? [];
    // Skip sources with the same name: they share one position, so the origin's sequences would be counted twice.
    const counted = copies.flatMap(({ name, filters, position, startSeq }) => {
      const [source, ...more] = sources.filter((item) => item.name === name);
      if (position === null || filters.length > 0 || more.length > 0) return [];
      const start = Math.max(startSeq, startOf(source?.external ? undefined : configs.get(name)));
      return { name, passed: Math.max(0, position - start + 1) };
    });
    const passed = counted.reduce((sum, item) => sum + item.passed, 0);
    if (came === null || passed <= came) {
      const isOnlyWayIn = came !== null && counted.length === sources.length && !config.subjects?.length;
      if (isOnlyWayIn && passed === came) return null;
      return notChecked(
        'Whether it has left out earlier messages of its origins',
        'no counter tells how many it should have from each',
      );
    }
    const areAllStored = copies.every(({ origin }) => origin.at === 'told' && origin.messages === origin.last_seq);
    const hasStartTime = sources.some((source) => source.opt_start_time);
    const origins = formatFew(counted.map(({ name }) => name));
    return {
      // An origin that has removed messages may have done so before the source was added.
      severity: areAllStored && !hasStartTime && !dropsReusedIds(config) ? 'warning' : 'info',
      cause: `${who} is past at least ${formatCountOf(passed - came, 'sequence')} of ${origins} for which it has stored no message.${areAllStored ? ' Its origins still have all their messages.' : ''}`,
      evidence: toFigures({ 'Sequences passed': passed, 'Came in': came }),
      effect: `It does not go back for them, and no server records why. For example, ${hasStartTime ? 'they are older than an opt_start_time or than its own newest message, ' : ''}${areAllStored ? '' : 'the origin had removed them, '}their Nats-Msg-Id was reused, the source once had a filter, or it began at a later time because the stream had already deleted messages.`,
      ways: [advice('If the origin still has them, read them there')],
    };
  },
};

/** Finds messages of an origin that the stream lacks, and whose `Nats-Msg-Id` it has from another message. */
export const reusedIds: Rule<StreamCase> = {
  code: 'stream.source-ids',
  judge({ who, stream: { config }, reusedIds: all }) {
    if (all === null)
      return notChecked(
        'Whether it has dropped messages of its origins for their ids',
        'Jetlab could not read the newest messages on both sides',
      );
    const different = all.filter(({ differs }) => differs);
    const found = different.length > 0 ? different : all;
    const [first] = found;
    if (first === undefined) return null;
    const lacks = found.map(({ origin, seq }) => `${origin} ${seq}`);
    return {
      // Dropping an equal message is what the ids are for.
      severity: first.differs ? 'warning' : 'info',
      cause: `${who} lacks message ${first.seq} of ${first.origin}. It has its Nats-Msg-Id ${first.id} in message ${first.storedAs}, with ${first.differs ? 'another subject or' : 'the same'} payload.`,
      evidence: toFigures({
        duplicate_window: duration(config.duplicate_window),
        ...(found.length > 1 && { 'Such messages among the newest': formatFew(lacks) }),
      }),
      effect:
        'Within its duplicate_window, it drops a message with a known id, from any origin. It does not go back for it.',
      ways: first.differs
        ? [advice('For new messages, let the publishers use ids that are unique across all origins, as with a prefix')]
        : [],
    };
  },
};

/** Finds a stream that has stored more messages than its origins have ever had, although only they feed it. */
export const sourceSurplus: Rule<StreamCase> = {
  code: 'stream.source-surplus',
  isFor: ({ stream: { config } }) => (config.sources ?? []).length > 0 && !config.subjects?.length,
  judge({ who, stream: { config, state }, copies }) {
    // The stream was read before its origins, so new messages cannot cause a surplus.
    const { came } = countSequences(state, startOf(config));
    const had = copies.reduce((sum, { origin }) => sum + (origin.at === 'told' ? origin.last_seq : Infinity), 0);
    if (copies.length !== config.sources?.length || came <= had) return null;
    return {
      // Only `info`, because the stream may once have had other sources or subjects.
      severity: 'info',
      cause: `${who} has used ${formatCountOf(came - had, 'sequence')} more than its present origins together.`,
      evidence: toFigures({ 'Came in': came, 'Sequences of its origins': had }),
      effect:
        'An origin that was created again leaves such figures, and so do earlier sources or subjects. Otherwise it may have copied messages twice, as after an edit of a source, an undo or a restore of an origin.',
      ways: [],
    };
  },
};
