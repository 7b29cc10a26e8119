import type { CallRecord, Client } from '../call/record.ts';

/** What tells the instances of a service apart: a number, or a hash as Kubernetes appends it. */
const INSTANCE = /(?:[-_.:#@ ](?:\d+|(?=[a-z]*\d)[a-z\d]{4,}))+$/i;

/**
 * Says which connections are one service: those of one name, of names that differ only in a number, and those that
 * share a durable consumer. A name that begins with that of a designed service belongs to that.
 */
export function serviceNamesOf(
  clients: readonly Client[],
  deliveries: readonly CallRecord[],
  designed: readonly string[],
): Map<Client, string> {
  const programs = [...new Set(clients.map(({ program }) => program))];
  const stemOf = (program: string): string => program.replace(INSTANCE, '') || program;
  const stems = Map.groupBy(programs, stemOf);
  const longestFirst = designed.toSorted((a, b) => b.length - a.length);
  const plain = (name: string): string => `${name.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '-')}-`;
  const names = new Map(
    programs.map((program) => {
      const planned = longestFirst.find((name) => plain(program).startsWith(plain(name)));
      return [program, planned ?? (stems.get(stemOf(program))?.length === 1 ? program : stemOf(program))];
    }),
  );

  // A design has one service for each consumer.
  const readers = new Map<CallRecord['consumer'], Set<string>>();
  for (const { consumer, client } of deliveries)
    readers.set(consumer, (readers.get(consumer) ?? new Set<string>()).add(client.program));
  for (const sharing of readers.values()) {
    const own = new Set([...sharing].map((program) => names.get(program) ?? program));
    if (own.size < 2 || designed.some((name) => own.has(name))) continue;
    const joined = [...own].toSorted().join(' + ');
    for (const [program, name] of names) if (own.has(name)) names.set(program, joined);
  }
  return new Map(clients.map((client) => [client, names.get(client.program) ?? client.program]));
}

/** The most of these connections that were open at one time. */
export function mostAtOnce(clients: readonly Client[]): number {
  const changes = clients.flatMap(({ connectedAt, closedAt }) => [
    { at: connectedAt, by: 1 },
    { at: closedAt ?? Infinity, by: -1 },
  ]);
  let [open, most] = [0, 1];
  for (const { by } of changes.toSorted((a, b) => a.at - b.at || a.by - b.by)) most = Math.max(most, (open += by));
  return most;
}
