import { pollUntil } from '#basics/node/wait/index.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { valueOf } from '#cli/lab.ts';
import type { Call } from './call.ts';

/** How long a stream may take to store messages for which the publisher has not awaited an ack. */
const UNACKED = { timeoutMs: 2_000, everyMs: 20 };

/**
 * Counts the messages that arrive in the assistant's own streams as written by the assistant, until the returned object
 * is disposed. This is an estimate, because a stored message does not say who sent it.
 *
 * @param maxMessages how many messages the tool call sends at most
 * @param options.hasProgram whether the tool call runs a program. New consumers then count as the assistant's too
 * @param options.unackedOn the subject or pattern on which the tool call publishes without waiting for acks
 */
export async function trackWrites(
  call: Call,
  maxMessages: number,
  options: { hasProgram?: boolean; unackedOn?: string | null } = {},
): Promise<AsyncDisposable> {
  const { session } = call;
  const { hasProgram = false, unackedOn = null } = options;
  const from = Date.now();
  const names = [...session.made.keys()].filter((name) => !name.includes('/'));
  const before = await Promise.all(names.map((name) => readOwnStream(call, name)));
  return {
    async [Symbol.asyncDispose]() {
      if (hasProgram) session.programRuns.push({ from, to: Date.now() });
      for (const { config, created, state } of before.filter((stream) => stream !== null)) {
        const isAwaited = unackedOn !== null && config.subjects?.some((own) => subjectsCollide(own, unackedOn));
        const added = await pollUntil(
          async () => ((await readOwnStream(call, config.name))?.state ?? state).last_seq - state.last_seq,
          (count) => !isAwaited || count >= maxMessages,
          UNACKED,
        );
        const key = `${config.name} ${created}`;
        session.written.set(key, (session.written.get(key) ?? 0) + Math.min(added, maxMessages));
      }
    },
  };
}

/**
 * Asks a stream's leader for its info, because the list of streams can be out of date. Returns `null` if the stream is
 * no longer the one that the assistant created, or does not answer. The stream's new messages then count as the user's,
 * which at worst causes one needless consent question.
 */
async function readOwnStream(call: Call, name: string) {
  const { host } = await call.lab();
  const stream = await host.call('stream.get', { name }).catch(() => null);
  return stream !== null && call.session.owns(name, stream.created) ? stream : null;
}

/**
 * Describes what other clients have added to a stream that the assistant created: "the consumer billing and up to 3
 * messages"; `null` if nothing.
 */
export async function addedByOthers(call: Call, stream: string): Promise<string | null> {
  const { session } = call;
  const lab = await call.freshLab();
  const { config, state, created } = await lab.host.call('stream.get', { name: stream });
  const isOfProgram = (at: number) => session.programRuns.some(({ from, to }) => from <= at && at <= to);
  const consumers = (await valueOf(lab, 'consumer.list', { stream }))
    .filter((item) => item.durable && !session.owns(`${stream}/${item.name}`, item.created))
    .filter((item) => !isOfProgram(Date.parse(item.created)))
    .map(({ name }) => `the consumer ${name}`);
  // A stream without subjects holds only copies from other streams, so none of its messages counts as added by others.
  const stored = config.subjects?.length ? state.last_seq - Math.max(0, (config.first_seq ?? 0) - 1) : 0;
  const count = Math.min(state.messages, stored - (session.written.get(`${stream} ${created}`) ?? 0));
  const messages = count > 0 ? [`up to ${formatCountOf(count, stream.startsWith('KV_') ? 'key' : 'message')}`] : [];
  return [...consumers, ...messages].join(' and ') || null;
}
