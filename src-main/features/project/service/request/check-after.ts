import { isJetlabError } from '#basics/errors/errors.ts';
import type { Host } from '#features/contracts.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import type { StoredAck } from '#features/message/model/publish.ts';
import { cannotCheck, type RequestCheck } from '../../model/request/outcome.ts';
import { EVENTUALLY_MS, type Expectation } from '../../model/request/request-file.ts';
import { checkConsumer, consumerBefore, whetherGets, type ConsumerPosition } from './check-consumer.ts';
import { checkKey, keyBefore, whetherKey, type KeyPosition } from './check-key.ts';
import { checkStored, whetherStored } from './check-stored.ts';
import { StepWaits } from './step-waits.ts';
import { streamPosition, type StreamPosition } from './stream-since.ts';

/** The positions of streams, consumers and keys before a step, in the same order as in the step's expectation. */
export interface Positions {
  streams: StreamPosition[];
  consumers: ConsumerPosition[];
  keys: KeyPosition[];
}

/** Reads what `checksAfter` compares with. Call it before the step's message is sent. */
export async function positionsOf(host: Host, { stored, keys, consumers }: Expectation): Promise<Positions> {
  return {
    keys: await Promise.all(keys.map((key) => keyBefore(host, key))),
    streams: await Promise.all(stored.map(({ stream }) => streamPosition(host, stream))),
    consumers: await Promise.all(consumers.map((item) => consumerBefore(host, item))),
  };
}

/**
 * Checks the contents of streams, buckets and consumers after the step. Polls for up to `expect.eventually`, because
 * the user's services may need time to process the message. Does not wait for an election to end. Otherwise a run with
 * `--during` would send nothing while there is no leader, and would wrongly pass.
 *
 * @param waitedMs the part of `eventually` that has passed while Jetlab waited for further answers
 */
export function checksAfter(
  host: Host,
  expect: Expectation,
  before: Positions,
  ack?: Pick<StoredAck, 'stream' | 'seq'> & { subject: string },
  waitedMs = 0,
): Promise<RequestCheck[]> {
  const { stored, keys, consumers, eventually = EVENTUALLY_MS } = expect;
  const step = new StepWaits();
  const waits = step.within(Math.max(0, eventually - waitedMs));
  return Promise.all([
    ...paired(stored, before.streams).map(([item, position]) =>
      orReason(whetherStored(item), checkStored(host, item, position, waits)),
    ),
    ...paired(keys, before.keys).map(([key, position]) =>
      orReason(
        whetherKey(key),
        checkKey(
          host,
          key,
          position,
          key.exists === false ? step.within(eventually) : waits,
          ack?.subject === subjectOfKey(key.bucket, key.key) ? ack.seq : 0,
        ),
      ),
    ),
    ...paired(consumers, before.consumers).map(([item, position]) =>
      orReason(
        whetherGets(item),
        checkConsumer(host, item, position, waits, ack?.stream === item.stream ? ack.seq : 0),
      ),
    ),
  ]);
}

/** Turns an error into a "cannot check" result for this expectation, so that the other results are not lost. */
function orReason(whether: string, check: Promise<RequestCheck>): Promise<RequestCheck> {
  return check.catch((error: unknown) => {
    if (!isJetlabError(error)) throw error;
    return cannotCheck(whether, error.message);
  });
}

function paired<Item, Position>(items: readonly Item[], positions: readonly Position[]): [Item, Position][] {
  return items.map((item, i) => [item, positions[i] as Position]);
}
