import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Election, ObservedMessage, MessageOf } from './observed.ts';
import { inOrder } from './order.ts';
import { refusalReason } from './vote-reason.ts';
import { openRequest, votesFor } from './votes.ts';

/** One step of the replay of an election: a message, a silence, or the end of an election without a winner. */
export interface ElectionStep {
  kind: 'heartbeat' | 'refusal' | 'silence' | 'request' | 'granted' | 'refused' | 'leader' | 'stored' | 'open';
  at: number;
  /** The node that sent the message, or that waits. */
  node: NodeName;
  /** The nodes at which Jetlab observed the message arrive. */
  to: { node: NodeName; afterMs: number }[];
  term: number;
  /** A short label for the step's arrow in the diagram. */
  label: string;
  sentence: string;
  /** The rule of Raft that explains the step. */
  why: string | null;
  /** Whether this step certainly happened after the previous one. */
  isOrderKnown: boolean;
  /** The Raft message that the step shows; `null` for a silence, and for the end of an election without a winner. */
  message: ObservedMessage | null;
}

/** The minimum time without a message that is shown as a step of its own. */
const SILENCE_MS = 1_000;

type Description = Pick<ElectionStep, 'kind' | 'label' | 'sentence' | 'why'>;

/** Turns an election into the steps of its replay. Every step with an arrow is a message that Jetlab observed. */
export function electionSteps(election: Election): ElectionStep[] {
  const steps: ElectionStep[] = [];
  const reported = new Set<string>();
  /**
   * Returns the text of a Raft rule only the first time that it applies, so that the replay does not repeat
   * explanations.
   */
  const once = (rule: string): string | null => {
    if (reported.has(rule)) return null;
    reported.add(rule);
    return rule;
  };
  const passed: ObservedMessage[] = [];
  for (const { message, isOrderKnown } of inOrder(election)) {
    if (message.kind === 'request') {
      const silence = silenceBefore(message, { ...election, messages: passed }, once);
      if (silence) steps.push(silence);
    }
    const votes = message.kind === 'append' ? votesFor(message.from, message.term, { messages: passed }) : 0;
    steps.push({
      ...describe(message, election, votes, once),
      at: message.at,
      node: message.from,
      to: arrivals(message),
      term: message.term,
      isOrderKnown,
      message,
    });
    passed.push(message);
  }
  const last = openRequest(election);
  if (last) steps.push(openEnd(last, election));
  return steps;
}

/**
 * Returns the servers, other than the sender, at which the message was observed. For a vote or a response, only its
 * addressee counts.
 */
function arrivals(message: ObservedMessage): ElectionStep['to'] {
  return message.heard.filter(({ node }) => node !== message.from && (!('to' in message) || node === message.to));
}

type Once = (rule: string) => string | null;

/**
 * Describes a message as a step of the replay.
 *
 * @param votes the number of votes that the sender has received so far; used to describe a new leader's first message
 */
function describe(message: ObservedMessage, election: Election, votes: number, once: Once): Description {
  switch (message.kind) {
    case 'append':
      return describeAppend(message, election, votes, once);
    case 'answer':
      return describeAnswer(message, election, once);
    case 'request':
      return describeRequest(message, election, once);
    case 'vote':
      return describeVote(message, election, once);
  }
}

function describeAppend(message: MessageOf<'append'>, election: Election, votes: number, once: Once): Description {
  const { from, term } = message;
  const reached = named(arrivals(message).map(({ node }) => node));
  const { won, needed, members } = election;
  if (won?.at !== message.at || won.leader !== from) {
    const isRefused = election.messages.some(
      (candidate) =>
        candidate.kind === 'answer' &&
        candidate.answer === 'refused' &&
        candidate.to === from &&
        candidate.at >= message.at,
    );
    // Do not call a message with entries "The last", as is done for a heartbeat. Under load Jetlab samples only a few
    // such messages per second, so the observed one may not be the last.
    const [what, label] = message.entries > 0 ? ['message', 'Entries'] : ['heartbeat', 'Heartbeat'];
    const which = isRefused || message.entries > 0 ? 'A' : 'The last';
    return {
      kind: 'heartbeat',
      label: `${label}, term ${term}`,
      sentence: `${from} leads in term ${term}. ${which} ${what}${reached === '' ? ' was heard' : ` reaches ${reached}`}.`,
      why: once('A leader sends a heartbeat about once per second. As long as it comes, nobody asks for votes.'),
    };
  }
  const first = reached === '' ? '' : ` Its first message reaches ${reached}.`;
  return {
    kind: 'leader',
    label: `I lead, term ${term}`,
    sentence:
      votes >= needed
        ? `${from} has ${votes} of ${members.length} votes, its own included, and needs ${needed}. It leads in term ${term}.${first}`
        : `${from} leads in term ${term}.${first}`,
    why: once('More than half of all members must agree. So there is never a second leader in the same term.'),
  };
}

function describeAnswer(message: MessageOf<'answer'>, election: Election, once: Once): Description {
  const { from, to, term, index } = message;
  if (message.answer === 'refused') {
    return {
      kind: 'refusal',
      label: `No: term ${term}`,
      sentence: `${from} refuses the heartbeat of ${to}: it is already in term ${term}. So ${to} must step down.`,
      why: once(
        `While a node is cut off, it asks for votes again and again, each time in a higher term. When it is back, its term is the highest, and a leader of an older term must give way.`,
      ),
    };
  }
  const stored = election.messages.filter(
    (candidate) =>
      candidate.kind === 'answer' &&
      candidate.answer === 'stored' &&
      candidate.term === term &&
      candidate.at <= message.at,
  ).length;
  const isCommitted = stored + 1 === election.needed;
  return {
    kind: 'stored',
    label: `Stored entry ${formatCount(index)}`,
    sentence: `${from} has stored entry ${formatCount(index)}.${isCommitted ? ` With ${to}, ${formatCountOf(stored + 1, 'node')} have it: it is committed.` : ''}`,
    why: null,
  };
}

function describeRequest(message: MessageOf<'request'>, election: Election, once: Once): Description {
  const { from, term, last } = message;
  const reached = arrivals(message).map(({ node }) => node);
  const down = election.down.filter(({ node }) => node !== from && !reached.includes(node)).map(({ node }) => node);
  const missing = election.members.filter((node) => ![from, ...reached, ...down].includes(node));
  const log =
    last.index === 0 ? 'Its log is empty' : `Its log ends at entry ${formatCount(last.index)} of term ${last.term}`;
  const observed =
    reached.length === 0
      ? 'No other node hears it.'
      : missing.length === 0
        ? `${named(reached)} ${reached.length === 1 ? 'hears' : 'hear'} it.`
        : `${named(reached)} ${reached.length === 1 ? 'hears' : 'hear'} it, ${named(missing)} ${missing.length === 1 ? 'does' : 'do'} not.`;
  const rest = down.length === 0 ? '' : ` ${named(down)} ${down.length === 1 ? 'is' : 'are'} down.`;
  return {
    kind: 'request',
    label: `Vote for me, term ${term}`,
    sentence: `${from} votes for itself and asks for votes in term ${term}. ${log}. ${observed}${rest}`,
    why: once('Each attempt to become leader begins a new term. A term is a number that only grows.'),
  };
}

function describeVote(message: MessageOf<'vote'>, election: Election, once: Once): Description {
  const { from, to, term } = message;
  if (message.granted) {
    return {
      kind: 'granted',
      label: 'Yes',
      sentence: `${from} gives ${to} its vote for term ${term}.${message.empty ? ` ${from} has no log yet.` : ''}`,
      why: once(
        'A node has one vote in each term. It gives it only to a node whose log has everything that its own log has.',
      ),
    };
  }
  const reason = refusalReason(message, election);
  const refuses = `${from} refuses its vote to ${to}`;
  switch (reason.at) {
    case 'newer-term':
      return {
        kind: 'refused',
        label: `No: term ${term}`,
        sentence: `${refuses}: it is already in term ${term}${reason.asked === null ? '' : `, and the request is of term ${reason.asked}`}.`,
        why: once('The candidate takes over the higher term from this answer, and must ask again in a later one.'),
      };
    case 'voted':
      return {
        kind: 'refused',
        label: 'No: has voted',
        sentence: `${refuses}: it has voted for ${reason.candidate === from ? 'itself' : reason.candidate} in term ${term}.`,
        why: once('A node has only one vote in each term.'),
      };
    case 'longer-log': {
      const { candidate, own } = reason;
      const ends = ({ index, term: of }: typeof own) => `entry ${formatCount(index)} of term ${of}`;
      return {
        kind: 'refused',
        label: 'No: longer log',
        sentence: `${refuses}: the log of ${to} ends at ${ends(candidate)}, its own at ${ends(own)}.`,
        why: once(
          'A leader without these entries would delete them everywhere. So a candidate with an older log cannot win.',
        ),
      };
    }
    case 'unknown':
      return {
        kind: 'refused',
        label: 'No',
        sentence: `${refuses}. The answer does not say why: ${from} has voted already in term ${term}, or its log is longer.`,
        why: null,
      };
  }
}

/**
 * Returns the step for the silence before a vote request; `null` if there is none to show.
 *
 * @param election the election with its messages up to the request
 */
function silenceBefore(request: MessageOf<'request'>, election: Election, once: Once): ElectionStep | null {
  const { from, at, term } = request;
  const before = election.messages.at(-1);
  const down = election.down.filter(({ node }) => node !== from);
  const gone = down.find(({ node }) => node === before?.from);
  const isSampled = before?.kind === 'append' && before.entries > 0;
  const since = isSampled ? Math.max(before.at, gone?.at ?? 0) : before?.at;
  const waitedMs = at - (since ?? Math.min(at, ...down.map((item) => item.at)));
  if (waitedMs < SILENCE_MS) return null;
  const step = {
    kind: 'silence' as const,
    at: at - waitedMs,
    node: from,
    to: [],
    term: before?.term ?? term,
    label: `${formatLength(waitedMs)} without a heartbeat`,
    isOrderKnown: true,
    message: null,
  };
  const asked = election.messages.findLast((message) => message.kind === 'request');
  const isDeposed = before?.kind === 'answer';
  if (asked && !isDeposed) {
    const waited = formatLength(waitedMs);
    const next = asked.from === from ? `It waits ${waited} and asks again.` : `${waited} later, ${from} asks.`;
    const short = shortOf(asked as MessageOf<'request'>, election);
    return { ...step, label: `${waited} later`, sentence: `${short} ${next}`, why: once(ALONE) };
  }
  const absent = down.map(
    (item) => `${item.node} has been ${item.isPaused ? 'paused' : 'down'} for ${formatLength(at - item.at)}`,
  );
  return {
    ...step,
    sentence: `${from} hears no leader for ${formatLength(waitedMs)}.${absent.length === 0 ? '' : ` ${named(absent)}.`}`,
    why: once('A follower waits 4 to 9 s for a heartbeat. The time is random, so that usually one node asks first.'),
  };
}

const ALONE =
  'Without more than half of all votes nobody can lead. The candidate waits 4 to 9 s and asks again in the next term.';

/** Returns the final step for an election that has no winner yet. */
function openEnd(last: MessageOf<'request'>, election: Election): ElectionStep {
  return {
    kind: 'open',
    at: Math.max(...election.messages.map(({ at }) => at)),
    node: last.from,
    to: [],
    term: last.term,
    label: 'No majority',
    sentence: shortOf(last, election),
    why: ALONE,
    isOrderKnown: true,
    message: null,
  };
}

/** Describes a candidate's votes: "n1 has 2 of 5 votes and needs 3." */
function shortOf({ from, term }: MessageOf<'request'>, election: Election): string {
  const votes = votesFor(from, term, election);
  return `${from} has ${votes} of ${election.members.length} votes in term ${term}, its own included, and needs ${election.needed}.`;
}

const LIST = new Intl.ListFormat('en-GB', { type: 'conjunction' });

/** Formats a sorted list: "n1, n2 and n3". */
function named(words: readonly string[]): string {
  return LIST.format(words.toSorted());
}
