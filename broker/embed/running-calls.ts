import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { callersNamed, CallFilter, MAX_PAGE, type StreamSubjects } from '#broker/observe/call/model/call-log.ts';
import type { CallClient } from '#broker/observe/host/call-client.ts';
import type * as api from './api.d.ts';
import { ClusterError } from './cluster-error.ts';
import '#basics/errors/problem-texts.ts';

const STREAMS_MS = 1_000;

/** Implements `cluster.calls(filter)`. */
export async function callsOf(
  asked: api.CallFilter,
  log: CallClient,
  nodes: { directPort(): number },
): Promise<api.Call[]> {
  const filter = CallFilter.safeParse(asked);
  if (!filter.success) {
    const wrong = filter.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
    throw new ClusterError('option-invalid', `${wrong.join('; ')}.`);
  }
  // During a fault the streams may not be listed. The log then goes by those that it was told last.
  const streams = await readStreams(nodes).catch(() => null);
  if (streams !== null) await log.noteStreams(streams);
  if (asked.program !== undefined) await requireReadable(asked.program, log);
  return (await log.page({ filter: filter.data, limit: MAX_PAGE })).calls;
}

/** Without these errors, a test that expects no errors would pass whatever the client did. */
async function requireReadable(program: string, log: CallClient): Promise<void> {
  const [found] = callersNamed(await log.overview(), program);
  if (found === undefined)
    throw new ClusterError('program-unknown', `No client with the name ${program} has been connected.`);
  if (found.unreadable !== null)
    throw new ClusterError('program-not-watched', `${program} cannot be watched. ${found.unreadable}`);
}

async function readStreams(nodes: { directPort(): number }): Promise<StreamSubjects[]> {
  const connection = await connect({
    servers: `127.0.0.1:${nodes.directPort()}`,
    reconnect: false,
    timeout: STREAMS_MS,
  });
  try {
    const manager = await jetstreamManager(connection, { timeout: STREAMS_MS, checkAPI: false });
    const streams: StreamSubjects[] = [];
    for await (const { config, created } of manager.streams.list())
      streams.push({
        name: config.name,
        account: null,
        subjects: config.subjects ?? [],
        createdAt: Date.parse(created),
      });
    return streams;
  } finally {
    await connection.close();
  }
}
