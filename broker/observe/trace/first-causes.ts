import type { CallRecord } from '../call/record.ts';
import { countBefore } from '../correlation/model/block-index.ts';
import { headerOf, traceIdOf } from './message.ts';
import type { Tie } from './model/trace.ts';
import { REACH } from './same-message.ts';
import { isOneAccount, isSend } from './snapshot.ts';
import { Stored } from './stored.ts';
import { Outside, type Step, type Ties } from './ties.ts';

/** First causes with one trace id are joined if they are among so many sends, and are no more than so many. */
const [JOINED_WITHIN, MAX_JOINED] = [512, 8];

/** A first cause, with the others of its trace, oldest first: its retries, and sends with the same trace id. */
export function rootsWith(root: Step, ties: Ties): { step: Step; tie: Tie | null }[] {
  if (root instanceof Stored || root instanceof Outside) return [{ step: root, tie: null }];
  const { snapshot } = ties;
  const message = snapshot.messageOf(root);
  const [id, traceId] = [headerOf(message, 'Nats-Msg-Id'), traceIdOf(message)];
  const found = new Map<CallRecord, Tie>();
  const isFirstCause = (send: CallRecord) => isSend(send) && (send === root || ties.causeOf(send) === null);
  if (traceId !== null) {
    const place = countBefore(snapshot.sends.all, root.at);
    const near = snapshot.sends.all.slice(Math.max(0, place - JOINED_WITHIN), place + JOINED_WITHIN);
    const joined = near.filter((send) => snapshot.messageOf(send)?.headers.includes(traceId) && isFirstCause(send));
    if (joined.length <= MAX_JOINED)
      for (const send of joined) found.set(send, { by: 'traceparent', where: null, certainty: 'known' });
  }
  if (message !== null && id !== null) {
    const acked = snapshot.withSequence(root.stream, root.sequence);
    const equal = [
      ...snapshot.sends.before(message.digest, root.at, REACH),
      ...snapshot.sends.after(message.digest, root.at, REACH),
    ];
    const attempts = [...new Set([...equal, ...acked])].filter(
      (send) =>
        isSend(send) &&
        send.subject === root.subject &&
        isOneAccount(send.client.account, root.client.account) &&
        headerOf(snapshot.messageOf(send), 'Nats-Msg-Id') === id,
    );
    for (const send of attemptsAround(root, attempts).filter(isFirstCause))
      found.set(send, { by: 'same id', where: 'header', certainty: 'known' });
  }
  const all = [...new Set([root, ...found.keys()])].sort((a, b) => a.at - b.at);
  return all.map((step, at) => ({ step, tie: at === 0 ? null : (found.get(step) ?? null) }));
}

/** An id can be used again after the stream has forgotten it. The attempts of one message are stored only once. */
function attemptsAround(root: CallRecord, all: CallRecord[]): CallRecord[] {
  const groups: CallRecord[][] = [[]];
  for (const send of all.toSorted((a, b) => a.at - b.at)) {
    const isDone = groups.at(-1)?.some(({ outcome }) => outcome === 'stored' || outcome === 'duplicate');
    if (isDone && send.outcome !== 'duplicate') groups.push([]);
    groups.at(-1)?.push(send);
  }
  return groups.find((group) => group.includes(root)) ?? [];
}
