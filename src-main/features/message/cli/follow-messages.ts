import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError } from '#basics/errors/errors.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Lab } from '#cli/lab.ts';
import { Outage } from '#cli/outage.ts';
import type { WholeMessage } from '../model/message.ts';
import { print, PAGE, type Range } from './message-range.ts';
import { Missed } from './missed.ts';

const FOLLOW_MS = 200;

/**
 * Prints a range and then new messages as they arrive, and continues after an election or a restart. It polls the
 * stream instead of creating a consumer, which would take messages from a work queue. It names the new messages that
 * the stream has deleted between two polls.
 *
 * @param lastTime when the stream stored its last message before the command began
 */
export async function follow(
  lab: Lab,
  cli: Cli,
  range: Range,
  { lastTime, deletesAcked }: { lastTime: string; deletesAcked: boolean },
): Promise<void> {
  const { stream, filter } = range;
  let isOver = false;
  void cli.interrupt.requested().then(() => (isOver = true));
  const outage = new Outage(cli);
  const firstFrom = async (seq: number, filter: string | null) =>
    (await lab.host.call('message.read', { stream, filter, seq, limit: 1 })).messages[0];
  let [from, seenAt] = [range.from, Date.parse(lastTime)];
  let [isLive, mayBeNew] = [false, false];
  const missed = new Missed();
  /** The sequences up to this one were given out before the command began. */
  let before = range.to;
  /** A read with a filter cannot tell a deleted message from one on another subject. */
  const readFilter = () => (deletesAcked && isLive ? null : filter);
  const skipTo = (seq: number): void => {
    missed.add(Math.max(from, before + 1), seq - 1);
    from = Math.max(from, seq);
  };
  const onRead = ({ seq, time, subject }: WholeMessage): boolean => {
    if (readFilter() === null) skipTo(seq);
    [from, seenAt] = [seq + 1, Math.max(seenAt, Date.parse(time))];
    return filter === null || subjectMatches(subject, filter);
  };
  const remarkMissed = (): void => {
    const sentence = missed.take(stream, filter);
    if (sentence !== null) cli.out.remark(sentence);
  };
  while (!isOver) {
    try {
      // After an error, check whether the stream has started over: a restart empties a memory stream, which then reuses
      // its sequences.
      const oldest = mayBeNew ? await firstFrom(1, null) : undefined;
      if (oldest !== undefined) mayBeNew = false;
      if (oldest !== undefined && oldest.seq < from && Date.parse(oldest.time) > seenAt) {
        cli.out.remark(`${stream} has begun again at sequence ${oldest.seq}.`);
        [from, before] = [oldest.seq, 0];
      }
      // The state is read first, so that no message up to its last sequence can be stored after the read below.
      const state = isLive ? (await lab.host.call('stream.get', { name: stream })).state : null;
      const first = (await firstFrom(from, readFilter()))?.seq;
      if (state !== null && readFilter() === null) skipTo(first ?? state.last_seq + 1);
      else if (state !== null) {
        skipTo(Math.min(state.first_seq, first ?? Infinity));
        from = Math.max(from, first ?? state.last_seq + 1);
      }
      remarkMissed();
      outage.end();
      if (!isLive && (first ?? Infinity) > range.to) {
        isLive = true;
        cli.out.remark(`Following ${stream}. Press Ctrl C to stop.`);
        continue;
      }
      if (first !== undefined) {
        // Ends each round at a fixed sequence, so that Ctrl C works however fast messages arrive.
        const to = Math.min(first + 20 * PAGE, isLive ? Infinity : range.to);
        await print(lab, cli, { stream, filter: readFilter(), from: first, to }, onRead);
        remarkMissed();
        if (from > to || !isLive) continue;
      }
    } catch (error) {
      // Treat a missing stream as temporary after an outage: a lab that changes its size or login mode restores its
      // streams only after its servers are back.
      outage.note(error, mayBeNew && isJetlabError(error, 'stream-not-found'));
      mayBeNew = true;
    }
    await delay(FOLLOW_MS);
  }
  process.exitCode = EXIT.interrupted;
}
