import type { Actor, NodeSnapshot, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { ago, lasting } from '#renderer/ui/times.ts';

/** The colour in which a state is shown. Colour is never the only cue: an icon and a word always show the state too. */
export type Tone = 'ok' | 'late' | 'down' | 'cut' | 'fault' | 'accent' | 'plain';

export interface NodeView {
  /**
   * Whether the node has an operating system process. A paused node has one. With `gone`, the node's card gets a dashed
   * frame.
   */
  presence: 'process' | 'gone';
  word: string;
  icon: IconName;
  tone: Tone;
  /** Caption and value at the right of the card's head. */
  aside: { caption: string; value: string };
  /**
   * A note on the node's state, such as what the server is waiting for or when a pause ends; `null` if there is none.
   */
  detail: string | null;
}

/**
 * Describes a node's state for its card.
 *
 * @param now the time on the timeline, in milliseconds since the epoch
 * @param goesOnAt when a paused node resumes automatically
 */
export function viewNode(
  state: NodeState,
  startedAt: number | null,
  now: number,
  goesOnAt: number | null = null,
): NodeView {
  const since = { caption: 'Since', value: ago(state.since, now) };
  const uptime = startedAt === null ? since : { caption: 'Uptime', value: lasting(now - startedAt) };
  switch (state.at) {
    case 'ready':
      return { presence: 'process', word: 'Up', icon: 'check', tone: 'ok', aside: uptime, detail: null };
    case 'starting':
      return {
        presence: 'process',
        word: 'Starting',
        icon: 'waiting-arc',
        tone: 'accent',
        aside: since,
        detail: state.attempt > 1 ? `Attempt ${state.attempt}` : null,
      };
    case 'joining':
      return {
        presence: 'process',
        word: 'Joining',
        icon: 'waiting-arc',
        tone: 'late',
        aside: uptime,
        detail: state.waitingFor,
      };
    case 'paused':
      return {
        presence: 'process',
        word: 'Paused',
        icon: 'pause',
        tone: state.by === null ? 'late' : 'fault',
        aside: { caption: formatCaption('Paused', state.by), value: ago(state.since, now) },
        detail: goesOnAt === null ? null : `Resumes automatically in ${lasting(Math.max(0, goesOnAt - now) + 999)}.`,
      };
    case 'lame-duck':
      return {
        presence: 'process',
        word: 'Lame duck',
        icon: 'drain',
        tone: 'late',
        aside: since,
        detail: 'Hands over its leaderships, moves its clients to other nodes, then exits.',
      };
    case 'stopping':
      return { presence: 'process', word: 'Stopping', icon: 'waiting-arc', tone: 'late', aside: since, detail: null };
    case 'stopped':
      return {
        presence: 'gone',
        word: state.how === 'never-started' ? 'Not started' : state.how === 'stopped' ? 'Stopped' : 'Down',
        icon: state.how === 'never-started' ? 'pending' : 'down',
        tone: state.how === 'never-started' ? 'plain' : 'down',
        aside:
          state.how === 'never-started'
            ? { caption: '', value: '' }
            : { caption: formatCaption(formatEnd(state.how), state.by), value: ago(state.since, now) },
        detail: null,
      };
    case 'crashed':
      return {
        presence: 'gone',
        word: 'Crashed',
        icon: 'down',
        tone: 'down',
        aside: { caption: formatExit(state), value: ago(state.since, now) },
        detail: formatRetry(state, now),
      };
  }
}

/** What the card says to assistive technology: "n3, Up, leader of ORDERS". */
export function describeNode(
  name: string,
  view: NodeView,
  group: { label: string } | null,
  role: string | null,
  marks: readonly { sentence: string }[] = [],
): string {
  return [
    name,
    view.word,
    ...marks.map(({ sentence }) => sentence),
    ...(group && role !== null ? [`${role} of ${group.label}`] : []),
    ...(view.detail ? [view.detail] : []),
  ].join(', ');
}

/** Returns a suffix such as " by you" or " by command line"; empty if the actor is not known. */
export function byWhom(actor: Actor | null): string {
  switch (actor) {
    case 'app':
      return ' by you';
    case 'cli':
      return ' by command line';
    case 'assistant':
      return ' by the assistant';
    case 'supervisor':
      return ' by Jetlab';
    case 'lesson':
      return ' by the lesson';
    case null:
      return '';
  }
}

/** Formats how a process exited: "signal SIGKILL", "exit code 1", or "exit code unknown". */
export function formatExit(exit: { exitCode: number | null; signal: string | null }): string {
  if (exit.signal !== null) return `signal ${exit.signal}`;
  return exit.exitCode === null ? 'exit code unknown' : `exit code ${exit.exitCode}`;
}

export interface NodeStory {
  tone: 'down' | 'late' | 'fault' | 'accent';
  icon: IconName;
  title: string;
  text: string;
}

/** What happened to the node and what happens next, for the inspector; `null` while the node is up. */
export function nodeStory(node: Pick<NodeSnapshot, 'name' | 'state'>, now: number): NodeStory | null {
  const { name, state } = node;
  switch (state.at) {
    case 'ready':
      return null;
    case 'starting':
      return { tone: 'accent', icon: 'waiting-arc', title: `${name} is starting`, text: 'It does not answer yet.' };
    case 'joining':
      return {
        tone: 'late',
        icon: 'waiting-arc',
        title: `${name} is joining the cluster`,
        text: `The server says: ${state.waitingFor}. After a restart with data an election takes 4-9 s.`,
      };
    case 'paused':
      return {
        tone: state.by === null ? 'late' : 'fault',
        icon: 'pause',
        title: `Paused with SIGSTOP${byWhom(state.by)}`,
        text: 'The process exists but does nothing. If the pause is longer than 4-9 s, the other nodes elect new leaders.',
      };
    case 'lame-duck':
      return {
        tone: 'late',
        icon: 'drain',
        title: `Put into lame duck mode${byWhom(state.by)}`,
        text: 'It hands over its leaderships, moves its clients to other nodes, then exits. Until then it ignores stop requests.',
      };
    case 'stopping':
      return {
        tone: 'late',
        icon: 'waiting-arc',
        title: `Being stopped${byWhom(state.by)}`,
        text: 'It hands over its leaderships first.',
      };
    case 'stopped':
      return describeStopped(name, state);
    case 'crashed':
      return {
        tone: 'down',
        icon: 'down',
        title: `Ended unexpectedly, ${formatExit(state)}`,
        text: [state.fatal, 'Storage is kept.', formatRetry(state, now)].filter(Boolean).join(' '),
      };
  }
}

function describeStopped(name: string, state: NodeState & { at: 'stopped' }): NodeStory | null {
  if (state.how === 'never-started') return null;
  const title = {
    stopped: `Stopped${byWhom(state.by)}`,
    killed: `Killed with SIGKILL${byWhom(state.by)}`,
    'lame-duck': `Stopped in lame duck mode${byWhom(state.by)}`,
  }[state.how];
  return {
    tone: 'down',
    icon: 'down',
    title,
    text: `Storage is kept. ${name} catches up with its groups when it starts.`,
  };
}

/**
 * Appends to `what` who did it, as in "Killed by CLI". The result must fit on a node's card, which has room for about
 * 20 letters.
 */
function formatCaption(what: string, actor: Actor | null): string {
  if (actor === 'cli') return `${what} by CLI`;
  return actor === 'assistant' || actor === 'lesson' ? `${what} by ${actor}` : what + byWhom(actor);
}

function formatEnd(how: 'stopped' | 'killed' | 'lame-duck'): string {
  return how === 'killed' ? 'Killed' : how === 'lame-duck' ? 'Exited' : 'Stopped';
}

function formatRetry(state: NodeState & { at: 'crashed' }, now: number): string {
  const times = state.crashes === 1 ? 'once' : `${state.crashes} times`;
  if (state.retryAt === null) return `It crashed ${times}. Jetlab does not restart it automatically.`;
  const wait = Math.max(0, Math.ceil((state.retryAt - now) / 1000));
  return `It crashed ${times}. Jetlab restarts it in ${wait} s.`;
}
