import { randomUUID } from 'node:crypto';
import { forEachInTurns } from '#basics/node/wait/turns.ts';
import type { PublishDraft } from '../../model/publish-draft.ts';
import type { PublishResult } from '../../model/publish.ts';
import { headersOf, outgoingOf, type Outgoing } from './outgoing.ts';
import { ackOf, failure, type PublishTo } from './publish-one.ts';

/**
 * Publishes all messages as one atomic batch (ADR-50). Waits for a response only twice: for the first message, so that
 * a refusal is known early, and for the last message, which commits the batch. The server checks the messages in
 * between only at the commit.
 */
export async function publishBatch(drafts: readonly PublishDraft[], to: PublishTo): Promise<PublishResult> {
  const startedAt = performance.now();
  const id = randomUUID();
  const messages: Outgoing[] = [];
  await forEachInTurns(drafts.entries(), ([index, draft]) =>
    messages.push(outgoingOf(draft)({ index, now: Date.now(), random: Math.random })),
  );
  const { connection, timeoutMs } = to;
  const last = messages.length - 1;
  for (const [index, { subject, payload, headers }] of messages.entries()) {
    const all = headersOf([
      ...(headers?.keys().flatMap((name) => headers.values(name).map((v): [string, string] => [name, v])) ?? []),
      ['Nats-Batch-Id', id],
      ['Nats-Batch-Sequence', String(index + 1)],
      ...(index === last ? [['Nats-Batch-Commit', '1'] as [string, string]] : []),
    ]);
    const tookMs = (): number => performance.now() - startedAt;
    try {
      if (index > 0 && index < last) {
        connection.publish(subject, payload, { headers: all });
        continue;
      }
      const answer = await connection.request(subject, payload, { headers: all, timeout: timeoutMs });
      // The server replies to the first message with an empty message if it accepts the batch.
      if (index === 0 && answer.data.length === 0) continue;
      const result = await ackOf(answer, { subject, tookMs: tookMs() }, to);
      if (index === last || result.at !== 'acked') return result;
      const reason = 'The server does not support atomic batches. It stored the first message as a normal message.';
      return { at: 'indeterminate', tookMs: tookMs(), reason };
    } catch (error) {
      return failure(error, { ...to, how: 'jetstream', subject, tookMs: tookMs() });
    }
  }
  throw new Error('a batch has messages');
}
