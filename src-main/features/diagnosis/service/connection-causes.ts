import { notChecked } from '#basics/check/check-result.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { goDurationMs } from '#basics/text/go-duration.ts';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import type { Connz } from '#broker/cluster/monitor/index.ts';
import type { Verdict } from '../model/finding.ts';
import { advice } from '../model/format.ts';
import { judgeByAll, type Judged, type Rule } from '../model/rule.ts';

export interface ConnectionCase {
  who: string;
  connection: Connz['connections'][number];
  /** The maximum number of bytes that may wait to be sent to the connection. */
  maxPending: number;
  /** The lines of the node's log that mention the connection; `null` if they are not known. */
  log: readonly LogLine[] | null;
}

const IDLE_MS = 5 * 60_000;
const MAX_LINES = 3;

export const CONNECTION_RULES: readonly Rule<ConnectionCase>[] = [
  {
    code: 'connection.permission',
    judge({ who, log }) {
      if (log === null) return notChecked('Whether it was denied a subject', 'Jetlab has not read the log');
      const refused = log.filter(({ text }) => /(?:Publish|Subscription) Violation/.test(text)).slice(-MAX_LINES);
      const last = refused.at(-1);
      if (last === undefined) return null;
      const what = /((?:Publish|Subscription) Violation.*)$/.exec(last.text)?.[1] ?? last.text;
      return {
        severity: 'critical',
        cause: `The server has denied ${who} a subject: ${what}`,
        evidence: refused.map(({ text }) => ({ label: 'Log', value: text })),
        effect: 'The server drops these messages or subscriptions. Many client libraries only report it as an event.',
        ways: [advice('Allow the subject in the permissions of the user')],
      };
    },
  },
  {
    code: 'connection.closed',
    judge({ who, connection: { reason, stop } }) {
      if (stop === null) return null;
      const isSlow = reason?.startsWith('Slow Consumer') === true;
      const isStale = reason === 'Stale Connection';
      return {
        severity: isSlow || isStale ? 'critical' : 'info',
        cause: isSlow
          ? `The server closed ${who} as a slow consumer: the client or its network did not take the data in time.`
          : isStale
            ? `The server closed ${who}, because no answer to its pings arrived.`
            : `${who} is closed: ${reason ?? 'the reason is unknown'}.`,
        evidence: [
          { label: 'Reason', value: reason ?? 'unknown' },
          { label: 'Closed at', value: stop },
        ],
        effect: isSlow
          ? 'Core messages that waited for it are lost.'
          : 'If the client has connected again, that connection has another id.',
        ways: [
          isSlow
            ? advice('Let the client do slow work outside its callback, or ask for smaller batches')
            : advice('Look at the errors of the client'),
        ],
      };
    },
  },
  {
    code: 'connection.pending',
    judge({ who, connection, maxPending }) {
      const pending = connection.pending_bytes ?? 0;
      if (pending === 0 || connection.stop !== null) return null;
      return {
        // Pending bytes are only `info` unless they exceed half of `max_pending`. One sample cannot tell a stuck client
        // from a busy one, which always has some bytes pending.
        severity: maxPending > 0 && pending > maxPending / 2 ? 'critical' : 'info',
        cause: `The server has ${formatBytes(pending)} that it has not sent to ${who} yet.`,
        evidence: [
          { label: 'pending_bytes', value: String(pending) },
          { label: 'max_pending', value: String(maxPending || 'unknown') },
        ],
        effect: 'The server closes it at max_pending, or when a write takes longer than write_deadline.',
        ways: [advice('If that grows, check whether the client is busy or paused, or let it subscribe to less')],
      };
    },
  },
  {
    code: 'connection.idle',
    judge({ who, connection }) {
      const idle = goDurationMs(connection.idle);
      if (connection.stop !== null || idle === null || idle < IDLE_MS) return null;
      return {
        severity: 'info',
        cause: `${who} has sent and received no message for ${connection.idle}.`,
        evidence: [
          { label: 'Idle', value: connection.idle ?? '' },
          { label: 'Subscriptions', value: String(connection.subscriptions ?? 'unknown') },
        ],
        effect: connection.subscriptions === 0 ? 'It has no subscription, so it gets nothing.' : 'Nothing came for it.',
        ways: [advice('Check on which subjects the client listens and publishes')],
      };
    },
  },
];

/** Diagnoses a client connection, and adds the server's figures about it. */
export function diagnoseConnection(context: ConnectionCase): Judged & Pick<Verdict, 'facts'> {
  const fields = ['uptime', 'idle', 'rtt', 'subscriptions', 'in_msgs', 'out_msgs', 'pending_bytes'] as const;
  const facts = fields.map((label) => ({ label, value: String(context.connection[label] ?? 'unknown') }));
  const { findings, checks } = judgeByAll(CONNECTION_RULES, context);
  const inClient = notChecked('Whether its client drops messages that it has received', 'no server sees that');
  return { findings, facts, checks: [...checks, { code: 'connection.client', ...inClient }] };
}
