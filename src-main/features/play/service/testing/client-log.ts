import { appendFileSync, readFileSync } from 'node:fs';
import { MsgImpl, ProtocolHandler, type Msg } from '@nats-io/nats-core/internal';
import { STAND_IN_NAME } from '#broker/cluster/access/model/play-account.ts';

/** The environment variable with the path of the log. */
export const CLIENT_LOG = 'JETLAB_TEST_CLIENT_LOG';

/** The parts of a message that `Witness` needs to compute a balance. */
export interface Seen {
  subject: string;
  reply: string;
  /** The header `Jetlab-Play`. */
  id: string;
  body: string;
}

/**
 * One entry of the log. `connection` identifies the client's TCP connection, and is `null` while the client is
 * disconnected.
 */
type Entry = { connection: string | null } & ({ kind: 'published' | 'received'; message: Seen } | { kind: 'broken' });

export interface ClientLog {
  /** `isAtRisk` is true if the client had no connection when it published, or if that connection broke later. */
  published: { message: Seen; isAtRisk: boolean }[];
  received: Seen[];
}

type Message = Pick<Msg, 'subject' | 'data'> & { reply?: string | undefined; headers?: Msg['headers'] };

export function seenOf({ subject, reply = '', headers, data }: Message): Seen {
  return { subject, reply, id: headers?.get('Jetlab-Play') ?? '', body: Buffer.from(data).toString() };
}

/**
 * Logs the messages that the stand-ins of this process publish and receive, at the level of the client library. The log
 * is independent of the ledger.
 */
export function writeClientLog(file: string): void {
  const { prototype } = ProtocolHandler;
  const { publish, processMsg, disconnected } = prototype;
  const log = ({ options, info }: ProtocolHandler, entry: { kind: Entry['kind']; message?: Seen }): void => {
    if (!options.name?.startsWith(STAND_IN_NAME)) return;
    const connection = info ? `${info.server_id}/${info.client_id}` : null;
    appendFileSync(file, `${JSON.stringify({ connection, ...entry })}\n`);
  };
  prototype.publish = function (subject, payload = '', options) {
    log(this, { kind: 'published', message: seenOf({ ...options, subject, data: Buffer.from(payload) }) });
    publish.call(this, subject, payload, options);
  };
  prototype.processMsg = function (message, data) {
    log(this, { kind: 'received', message: seenOf(new MsgImpl(message, data, this)) });
    processMsg.call(this, message, data);
  };
  prototype.disconnected = function (error) {
    log(this, { kind: 'broken' });
    return disconnected.call(this, error);
  };
}

export function readClientLog(file: string): ClientLog {
  // Drop the last line, which is empty or still being written.
  const entries = readFileSync(file, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Entry);
  const broken = new Set([null, ...entries.flatMap(({ kind, connection }) => (kind === 'broken' ? connection : []))]);
  return {
    published: entries.flatMap((entry) =>
      entry.kind === 'published' ? { message: entry.message, isAtRisk: broken.has(entry.connection) } : [],
    ),
    received: entries.flatMap((entry) => (entry.kind === 'received' ? entry.message : [])),
  };
}
