import type { Call, CallFrame } from '#broker/observe/call/model/call.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';

/** The durations between which a bar grows. */
const [SHORTEST_MS, LONGEST_MS] = [0.3, 60_000];

/** The width of a duration's bar on a logarithmic scale, from 0 to 1. */
export function barOf(ms: number): number {
  return Math.min(1, Math.max(0, Math.log(ms / SHORTEST_MS) / Math.log(LONGEST_MS / SHORTEST_MS)));
}

/** Whether a call is about a message. A connection, a subscription, a pull and most API calls are not. */
export function hasTrace({ kind, operation, isFolded }: Call): boolean {
  if (isFolded || kind === 'connection' || kind === 'subscribe') return false;
  return kind === 'api' ? operation === 'get message' : !/^(?:pull|watch|flow)/.test(operation);
}

export function iconOf({ level, outcome }: { level: Call['level']; outcome: string }): IconName {
  if (outcome === 'naked') return 'undo';
  return ({ ok: 'check', open: 'clock', unknown: 'info', warning: 'warn', error: 'error' } as const)[level];
}

/** The status line and the headers of a frame. */
export function headersOf({ headers }: CallFrame): { status: string; pairs: [name: string, value: string][] } {
  const [first = '', ...lines] = headers.split('\r\n').filter(Boolean);
  const pairs = lines.map((line): [string, string] => {
    const colon = line.indexOf(':');
    return colon === -1 ? [line, ''] : [line.slice(0, colon), line.slice(colon + 1).trim()];
  });
  return { status: first.replace(/^NATS\/1\.0\s*/, ''), pairs };
}

/** The reply subject of a message; `null` if it has none, or the frame is no message. */
export function replyOf({ line }: CallFrame): string | null {
  const [verb = '', ...words] = line.split(/\s+/);
  const withReply = { PUB: 3, HPUB: 4, MSG: 4, HMSG: 5 }[verb.toUpperCase()];
  return words.length === withReply ? (words[verb.toUpperCase().endsWith('MSG') ? 2 : 1] ?? null) : null;
}

/** The first message of a call, and the one that is its result: the last from the other side. */
export function partsOf(frames: readonly CallFrame[]): { first: CallFrame | undefined; answer: CallFrame | undefined } {
  const [first, ...rest] = frames.filter(({ line }) => /^H?(?:PUB|MSG)\s/i.test(line));
  const others = rest.filter(({ from }) => from !== first?.from);
  return { first, answer: first?.from === 'program' ? others[0] : others.at(-1) };
}
