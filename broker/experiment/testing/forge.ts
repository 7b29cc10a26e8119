import type { History } from '../history/history.ts';
import type { Operations } from '../history/operations.ts';
import type { Stored, StoredMessage } from '../history/stored.ts';
import { replicaOf } from './model-history.ts';

/**
 * Returns a copy of the history in which the operation in `row` is changed. `change` maps column names to their new
 * values, as the numbers that the columns store.
 */
export function withOperation(
  history: History,
  row: number,
  change: Partial<Record<Exclude<keyof Operations, 'length' | 'words'>, number>>,
): History {
  const operations: Record<string, unknown> = { ...history.operations };
  for (const [column, value] of Object.entries(change)) {
    const copy = (operations[column] as Float64Array).slice();
    copy[row] = value;
    operations[column] = copy;
  }
  return { ...history, operations: operations as unknown as Operations };
}

/**
 * Returns a copy of the history with `change` applied to the messages of the replicas at `indexes`, by default all
 * replicas. The message count that each node reports is adjusted to match.
 */
export function withStored(
  history: History,
  change: (messages: StoredMessage[]) => StoredMessage[],
  indexes: readonly number[] = history.replicas.map((_, index) => index),
): History {
  return {
    ...history,
    replicas: history.replicas.map((replica, index) =>
      indexes.includes(index) ? replicaOf(replica.node, change(messagesOf(replica.stored))) : replica,
    ),
  };
}

export function messagesOf(stored: Stored): StoredMessage[] {
  return Array.from({ length: stored.length }, (_, index) => ({
    sequence: stored.sequence[index]!,
    publisher: stored.publisher[index]!,
    number: stored.number[index]!,
    idNumber: stored.idNumber[index]!,
    subject: stored.subject[index]!,
    hash: stored.hash[index]!,
    storedAt: stored.storedAt[index]!,
  }));
}
