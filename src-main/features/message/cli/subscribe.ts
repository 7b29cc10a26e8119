import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { formatCount } from '#basics/text/count.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { Outage } from '#cli/outage.ts';
import type { OutputOf } from '#features/contracts.ts';
import { remarkHalfWildcards } from '#features/stream/cli/half-wildcards.ts';
import type { LiveSource, LiveStatus } from '../model/live.ts';
import { contentLines, textOf } from './format-payload.ts';

const POLL_MS = 200;

export function subscribeCommand(command: Command, cli: () => Cli): void {
  command
    .option('--count <n>', 'end after this many messages', integer(1, 100_000_000))
    .option('--queue <group>', 'join this queue group, which gives each message to one of its members');
  command.action((subject: string, { count = Infinity, queue }: { count?: number; queue?: string }) =>
    withLab(cli(), async (lab) => {
      cli().interrupt.endWithReader();
      const source = {
        kind: 'core' as const,
        subject,
        queue: queue === undefined ? null : { group: queue, members: 1 },
      };
      let session: Session | null = await openSession(lab, source);
      cli().out.remark(`Subscribed to ${subject}. Press Ctrl C to stop.`);
      remarkHalfWildcards(cli(), [subject]);
      let isOver = false;
      void cli()
        .interrupt.requested()
        .then(() => (isOver = true));
      const outage = new Outage(cli());
      let left = count;
      while (!isOver && left > 0) {
        try {
          if (session === null) {
            session = await openSession(lab, source);
            outage.end();
            cli().out.remark(`Subscribed again. Messages that were published to ${subject} meanwhile are not shown.`);
          }
          const { printed, hasMore } = await printNext(lab, cli(), session, left);
          left -= printed;
          if (hasMore || left === 0) continue;
          if (session.isRefused) await refuse(lab, session, source);
        } catch (error) {
          // The host closes a session when the lab stops. Forget that session, so that the next iteration opens a new
          // one.
          if (isJetlabError(error, 'live-session-unknown')) {
            session?.unwatch();
            session = null;
          } else outage.note(error);
        }
        await delay(POLL_MS);
      }
      session?.unwatch();
      if (session !== null) await lab.host.call('live.close', { id: session.id });
      if (left > 0) process.exitCode = EXIT.interrupted;
    }),
  );
}

interface Session {
  id: string;
  /** The index of the next message to print. */
  next: number;
  /** Whether the server has refused the subscription. It can also do so later, when it reloads its permissions. */
  isRefused: boolean;
  unwatch(): void;
}

type CoreSource = Extract<LiveSource, { kind: 'core' }>;

const isRefused = ({ sources }: LiveStatus): boolean =>
  sources.some(({ problem }) => /permissions violation/i.test(problem ?? ''));

/** @throws JetlabError `not-permitted` */
async function openSession(lab: Lab, source: CoreSource): Promise<Session> {
  const { id } = await lab.host.call('live.open', { sources: [source], watchReplies: false });
  const session: Session = { id, next: 0, isRefused: false, unwatch: () => undefined };
  // Watching also keeps the session open, because the host closes a session that nobody watches.
  session.unwatch = lab.host.watch('live.status', { id }, (status) => (session.isRefused = isRefused(status)));
  if (isRefused(await valueOf(lab, 'live.status', { id }))) await refuse(lab, session, source);
  return session;
}

async function refuse({ host }: Lab, { id, unwatch }: Session, { subject, queue }: CoreSource): Promise<never> {
  unwatch();
  await host.call('live.close', { id });
  const group = queue === null ? '' : ` in the queue group ${queue.group}`;
  throw natsError('not-permitted', { operation: 'subscription', subject: subject + group });
}

/** Prints the next messages of the session, at most `max`. */
async function printNext(
  { host }: Lab,
  cli: Cli,
  session: Session,
  max: number,
): Promise<{ printed: number; hasMore: boolean }> {
  const { id, next } = session;
  const { first, end, messages } = await host.call('live.messages', { id, from: next, count: Math.min(500, max) });
  if (first > next) cli.out.remark(`${formatCount(first - next)} messages came too fast and are not shown.`);
  for (const message of messages) printMessage(cli, message);
  session.next = Math.max(first, (messages.at(-1)?.row.index ?? next - 1) + 1);
  if (process.stdout.writableNeedDrain) await once(process.stdout, 'drain');
  return { printed: messages.length, hasMore: session.next < end };
}

/** Prints the subject and the payload's first line on one line, then the rest of the payload and the headers. */
function printMessage({ out }: Cli, { row, headers, payload }: OutputOf<'live.message'>): void {
  const text = textOf(payload);
  // In the JSON output, `headers` must stay the number of headers, because scripts rely on that. The headers themselves
  // are in `headerList`.
  out.item({ ...row, headerList: headers, payload, text }, (style) => {
    const [start = '  ', ...rest] =
      text === null ? [`  ${row.size} bytes`] : contentLines({ headers: [], payload }, style);
    return [
      row.subject + start,
      ...rest,
      ...contentLines({ headers, payload: '' }, style),
      ...(row.misfit === undefined ? [] : [style.late(`  does not fit its schema: ${row.misfit}`)]),
    ];
  });
}
