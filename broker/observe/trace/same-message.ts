import type { CallOutcome } from '../call/model/call.ts';
import type { CallRecord } from '../call/record.ts';
import { addressOf, isSame, type Message } from './message.ts';
import type { Tie } from './model/trace.ts';
import { isOneAccount, isPublish, type Snapshot } from './snapshot.ts';
import { CLOCKS_DIFFER_MS, type Stored } from './stored.ts';

/*
 * Core NATS gives a message no number. It is known again by its reply subject, or else by its bytes. Equal messages, such
 * as heartbeats, are told apart only if they are far apart in time.
 */

export interface Sent {
  send: CallRecord;
  tie: Tie;
}

/** A message arrives within so many further calls, and within the longest delay that a link can add. */
export const [REACH, LONGEST_DELAY_MS] = [32_768, 60_000];
/** All subscriptions get one message within this time. */
export const TOGETHER_MS = 100;
/** The most equal messages that are compared. */
const MAX_EQUAL = 64;
/** An equal message is ruled out if it is older by this time, and by so many times the time that the newer took. */
const [APART_MS, MUCH_LONGER] = [15, 10];
/** An equal message that nobody has got after this time has been lost. */
const LOST_MS = 1_000;
/** The outcomes of a publish that a stream may have stored without saying so. */
const UNACKED = new Set<CallOutcome>([
  'sent',
  'received',
  'not-received',
  'waiting',
  'unanswered',
  'unknown',
  'answered',
]);

const tieOf = (by: Tie['by'], isKnown: boolean): Tie => ({ by, where: null, certainty: isKnown ? 'known' : 'guess' });

/** The publish or request that a program has received over core NATS. */
export function senderOf(receive: CallRecord, snapshot: Snapshot): Sent | null {
  const message = snapshot.messageOf(receive);
  if (message === null) return null;
  const { reply, digest } = message;
  // A server gives a request to another account a reply subject of its own.
  const isImported = reply?.startsWith('_R_.') === true;
  const key = reply === null || isImported ? digest : addressOf(reply);
  const equal = equalTo(message, snapshot.sends.before(key, receive.at, REACH), receive.at, snapshot, (send, sent) => {
    if (isImported) return sent.reply !== null;
    return sent.reply === reply && (reply !== null || snapshot.subjectsOf(send).includes(receive.subject));
  });
  // Equal messages of other accounts count only if the receiver's own has none, as with an import.
  const own = equal.filter(({ client }) => isOneAccount(client.account, receive.client.account));
  const [latest, previous] = own.length > 0 ? own : equal;
  if (latest === undefined) return null;
  const received = equalTo(
    message,
    snapshot.receives.before(key, receive.at, REACH),
    receive.at,
    snapshot,
    (other) => other.subject === receive.subject,
  );
  const all = own.length > 0 ? own : equal;
  const hasArrived = (send: CallRecord, next: CallRecord) =>
    next.at - send.at > LOST_MS || received.some(({ at }) => at > send.at && at < next.at);
  const end = all.findIndex((send, at) => at > 0 && hasArrived(send, all[at - 1] as CallRecord));
  const burst = (end === -1 ? all : all.slice(0, end)).reverse();
  const got = received.filter(({ at }) => at > (burst[0]?.at ?? 0));
  const gotHere = got.filter(({ client }) => client === receive.client);
  // The connection has got each of these publishes before. This one has come past the links, as from "Send again".
  if (gotHere.length >= burst.length && burst.length < MAX_EQUAL && receive.at - (gotHere[0]?.at ?? 0) > TOGETHER_MS)
    return null;
  if (previous === undefined)
    return { send: latest, tie: tieOf(key === digest ? 'same message' : 'reply subject', true) };
  if (burst.length === 1 && isApart(previous, latest, receive.at))
    return { send: latest, tie: tieOf('same message', true) };
  // In a burst, the first that arrives is taken for the first that was sent. The members of a queue group share them.
  const place = snapshot.isInQueueGroup(receive) ? got.length : gotHere.length;
  return { send: burst[place] ?? latest, tie: tieOf('same message', false) };
}

/** The publish of a stored message that no ack names: a core publish, a part of a batch, or one whose ack was lost. */
export function unackedPublishOf(stored: Stored, snapshot: Snapshot): Sent | null {
  const { message, at, stream, account } = stored;
  if (message === null) return null;
  const isRenamed = snapshot.streamNamed(stream, account)?.hasTransform === true;
  const all = equalTo(
    message,
    snapshot.sends.before(message.digest, at + CLOCKS_DIFFER_MS, REACH),
    at,
    snapshot,
    (send) =>
      mayBeStored(send) &&
      isOneAccount(send.client.account, account) &&
      (snapshot.subjectsOf(send).includes(message.subject) || (isRenamed && snapshot.takerOf(send)?.name === stream)),
  );
  // A publish after the time of storing is a candidate only because the clocks differ.
  const place = Math.max(
    0,
    all.findIndex((send) => send.at <= at + 1),
  );
  const [latest, previous] = all.slice(place);
  if (latest === undefined) return null;
  return {
    send: latest,
    tie: tieOf(
      'same message',
      place === 0 &&
        (!stored.isTimed || at - latest.at < LOST_MS) &&
        (previous === undefined || isApart(previous, latest, at)),
    ),
  };
}

export function mayBeStored(send: CallRecord): boolean {
  return isPublish(send) && UNACKED.has(send.outcome) && send.operation !== 'reply';
}

/** The request that a program has replied to. */
export function requestOf(reply: CallRecord, snapshot: Snapshot): CallRecord | null {
  for (const receive of snapshot.receives.before(addressOf(reply.subject), reply.at, REACH)) {
    if (receive.client.label === reply.client.label && snapshot.messageOf(receive)?.reply === reply.subject)
      return receive;
  }
  // A program can reply on another connection than the one that got the request.
  const [only, second] = snapshot.receives.before(addressOf(reply.subject), reply.at, REACH);
  return only !== undefined && second === undefined && snapshot.messageOf(only)?.reply === reply.subject ? only : null;
}

function isApart(previous: CallRecord, latest: CallRecord, arrivedAt: number): boolean {
  return latest.at - previous.at > Math.max(APART_MS, MUCH_LONGER * (arrivedAt - latest.at));
}

/** The newest of some calls that have the same message. */
function equalTo(
  message: Message,
  calls: Iterable<CallRecord>,
  at: number,
  snapshot: Snapshot,
  fits: (call: CallRecord, its: Message) => boolean,
): CallRecord[] {
  const found: CallRecord[] = [];
  let looked = 0;
  for (const call of calls) {
    if (at - call.at > LONGEST_DELAY_MS || found.length >= MAX_EQUAL || ++looked > MAX_EQUAL ** 2) break;
    const its = call.outcome === 'denied' ? null : snapshot.messageOf(call);
    if (its !== null && fits(call, its) && isSame(its, message)) found.push(call);
  }
  return found;
}
