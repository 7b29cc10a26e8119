import { isJetlabError } from '#basics/errors/errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { FaultyClient } from '../../fault-client/index.ts';
import { MonitorError } from '../../monitor/index.ts';
import type { ConsumerReading } from '../consumer-reading.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import { proved, together, unproved } from './poll-until.ts';

/**
 * Proves that a faulty client has gone. No server may list the client in /connz, and the messages that it held must
 * have been redelivered to other clients or be waiting for redelivery.
 */
export async function clientIsGone(
  context: FaultContext,
  client: FaultyClient,
  { stream, name }: Pick<ConsumerReading, 'stream' | 'name'>,
): Promise<Proof> {
  return together([
    await hasNoConnection(context, client),
    await readAgain(context, stream, name, (now) => isWithOthers(client, now)),
  ]);
}

async function hasNoConnection(context: FaultContext, { name, isGone, pid }: FaultyClient): Promise<Proof> {
  if (!isGone) return unproved(`Its client is still running, process ${pid}.`);
  for (const node of context.nodes) {
    if (context.node(node).state.at !== 'ready') continue;
    try {
      const { connections } = await context.ask(node).connz();
      if (connections.some((connection) => connection.name === name))
        return unproved(`${node} still has its client in /connz.`);
    } catch (error) {
      if (!(error instanceof MonitorError)) throw error;
      return unproved(`${node} does not answer /connz.`);
    }
  }
  return proved('Its client has ended, and /connz of every node no longer lists it.');
}

function isWithOthers({ report }: FaultyClient, now: ConsumerReading): Proof {
  const { lowest, highest } = report;
  if (lowest === null || highest === null) return proved('It had no messages in flight.');
  const sequences = lowest === highest ? `sequence ${lowest}` : `sequences ${lowest} to ${highest}`;
  if (now.ackFloor >= lowest) return proved(`Other clients got its messages: the ack floor is ${now.ackFloor}.`);
  const waiting = formatCountOf(now.inFlight, 'message');
  if (!now.hasClients) return proved(`Its messages, ${sequences}, wait for the next client: ${waiting} in flight.`);
  return unproved(`Its messages, ${sequences}, have no ack yet: ack floor ${now.ackFloor}, ${waiting} in flight.`);
}

/**
 * Reads the consumer info again, and returns what `judge` makes of it. If the consumer or its stream was deleted in the
 * meantime, the result is `proved`, because there is nothing left to check.
 */
async function readAgain(
  context: FaultContext,
  stream: string,
  name: string,
  judge: (now: ConsumerReading) => Proof,
): Promise<Proof> {
  try {
    return judge(await context.consumer(stream, name));
  } catch (error) {
    const isRemoved = isJetlabError(error, 'consumer-not-found') || isJetlabError(error, 'stream-not-found');
    if (isRemoved) return proved(`${stream} > ${name} no longer exists.`);
    throw error;
  }
}
