import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Replica } from '../../history/history.ts';
import { indexOf, type Evidence } from '../evidence.ts';
import { holds, notAsked, Offenders, unknown, type Invariant } from '../invariant.ts';

/**
 * Checks that all replicas hold the same messages. Compares each replica with the leader's replica, message by message.
 * Also compares the number of messages read from each replica with the count that its node reports. Does not rely on
 * the server's `current` flag, which can be true for a replica that lacks half of its messages.
 */
export const everyReplica: Invariant = {
  id: 'every-replica',
  title: 'Every replica holds the same messages',
  kind: 'safety',
  check(evidence) {
    const { replicas, stream } = evidence.history;
    const [served, ...others] = replicas;
    if (!served) return unknown('The stream was not read back.');
    const different = new Offenders();
    for (const replica of replicas) compareWithOwn(replica, different);
    for (const replica of others) compare(evidence, served, replica, different);
    return different.result(
      (count) => `${formatCountOf(count, 'difference')} between the replicas.`,
      () => {
        const read = replicas.filter((replica) => replica.read.state === 'complete');
        if (read.length < stream.replicas)
          return unknown(`Jetlab could read only ${read.length} of ${stream.replicas} replicas completely.`);
        if (others.length === 0) return notAsked('The stream has one replica.');
        const nodes = replicas.map((replica) => replica.node).join(', ');
        return holds(`${formatCountOf(served.stored.length, 'message')} compared on ${nodes}.`);
      },
    );
  },
};

function compareWithOwn({ node, own, read, stored }: Replica, different: Offenders): void {
  if (own === null || read.state === 'partial' || own.messages === stored.length) return;
  different.add(
    () => `${node} reports ${formatCount(own.messages)} messages, but delivered ${formatCount(stored.length)}`,
  );
}

function compare(evidence: Evidence, served: Replica, other: Replica, different: Offenders): void {
  const isWhole = served.read.state === 'complete' && other.read.state === 'complete';
  const name = ({ stored }: Replica, index: number): string => {
    const message = evidence.nameOfMessage(stored.publisher[index]!, stored.number[index]!);
    return `${message} at sequence ${stored.sequence[index]}`;
  };
  for (let index = 0; index < served.stored.length; index += 1) {
    const there = indexOf(other.stored, served.stored.sequence[index]!);
    if (there < 0) {
      if (isWhole) different.add(() => `${name(served, index)} is missing on ${other.node}`);
    } else if (!isSame(served, index, other, there)) {
      different.add(() => `${name(served, index)} is ${name(other, there)} on ${other.node}, or has another body`);
    }
  }
  if (!isWhole) return;
  for (let index = 0; index < other.stored.length; index += 1) {
    if (indexOf(served.stored, other.stored.sequence[index]!) >= 0) continue;
    different.add(() => `${name(other, index)} is on ${other.node}, but not on ${served.node}`);
  }
}

function isSame({ stored: a }: Replica, at: number, { stored: b }: Replica, there: number): boolean {
  return a.publisher[at] === b.publisher[there] && a.number[at] === b.number[there] && a.hash[at] === b.hash[there];
}
