import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import type { Driver } from '#broker/observe/call/testing/drivers.ts';
import { until } from '#broker/testing/index.ts';
import type { TestCore } from '#core/testing/test-core.ts';
import { reachableUrl } from '#features/cluster/model/client-urls.ts';

export type How = 'consume' | 'fetch' | 'push';

let streams = 0;

/** A stream with a consumer, and workers of one client library that read it. Stream, subject and program have one name. */
export async function workersOn(
  lab: TestCore,
  built: ReturnType<Driver['build']>,
  how: How,
  ackWaitMs: number,
  replicas = 1,
) {
  const name = `W${++streams}`;
  const connection = await lab.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name, subjects: [name], num_replicas: replicas });
  const push = how === 'push' && { deliver_subject: `deliver.${name}`, deliver_group: 'work' };
  await manager.consumers.add(name, {
    durable_name: 'work',
    ack_policy: 'explicit',
    ack_wait: ackWaitMs * 1e6,
    ...push,
  });
  const url = reachableUrl(await lab.waitForLab('a snapshot', () => true));
  const children: ChildProcess[] = [];
  /** What the handlers have printed: the sequence and the size of each message. */
  const handled: { seq: number; size: number }[] = [];
  const printed = new Set<number>();
  const info = () => manager.consumers.info(name, 'work');
  const connections = async () =>
    (await lab.call('calls.summary', null)).programs.find((own) => own.name === name)?.nodes.length;

  return {
    name,
    connections,
    handled,
    info,
    sequences: () => handled.map(({ seq }) => seq).toSorted((a, b) => a - b),

    /** Starts a worker, and waits until it reads. */
    async start(nodeFlags: string[] = [], workMs = 50): Promise<ChildProcess> {
      const child = spawn(built.program, [...nodeFlags, ...built.args(name, url)], {
        env: { ...(built.env ?? process.env), HOW: how, WORK_MS: String(workMs) },
      });
      children.push(child);
      createInterface(child.stdout).on('line', (line) => {
        const [seq = 0, size = 0] = line.split(' ').map(Number);
        handled.push({ seq, size });
        printed.add(seq);
        child.emit('handling');
      });
      const alive = children.filter(({ signalCode }) => signalCode === null).length;
      await until('the worker has connected', async () => (await connections()) === alive);
      return child;
    },

    async publish(count: number, size = 10): Promise<void> {
      await Promise.all(Array.from({ length: count }, () => jetstream(connection).publish(name, 'x'.repeat(size))));
    },

    /** Also waits for the lines of the handlers, which come through a pipe and can be later than the acks. */
    async untilAcked(count: number): Promise<void> {
      await until('all is acked', async () => (await info()).ack_floor.stream_seq === count, {
        lastSeen: () => handled,
      });
      await until('all is printed', () => printed.size >= count, { lastSeen: () => handled });
    },

    /** Waits until the link has stood in for the program for so long. */
    async untilSilentFor(ms: number): Promise<void> {
      const all = lab.topic('debug.list', null);
      const since = () => all.value?.find(({ program }) => program === name)?.silentSince ?? Infinity;
      await until('a long stop', () => Date.now() - since() > ms);
    },

    async [Symbol.asyncDispose](): Promise<void> {
      for (const child of children) child.kill('SIGKILL');
      await connection.close();
    },
  };
}
