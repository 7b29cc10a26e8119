import type { NodeSnapshot } from '#broker/cluster/lab/model/node.ts';
import type { Jsz, Varz } from '#broker/cluster/monitor/index.ts';
import { freeOf } from '#features/target/service/node-answers.ts';

export type Vitals = NonNullable<NodeSnapshot['vitals']>;

/** A sample of a server's message count. Two samples give the message rate. */
export interface MessageCount {
  serverId: string;
  messages: number;
  /** Milliseconds on a monotonic clock. */
  at: number;
}

/** Counts the messages from and to clients. For servers before 2.11, the count includes messages on routes. */
export function messageCountOf(varz: Varz, at: number): MessageCount {
  const messages = countsClientsSeparately(varz)
    ? varz.in_client_msgs + varz.out_client_msgs
    : varz.in_msgs + varz.out_msgs;
  return { serverId: varz.server_id, messages, at };
}

export function vitalsOf(varz: Varz, before: MessageCount | null, now: MessageCount, jsz: Jsz | null = null): Vitals {
  return {
    serverId: varz.server_id,
    version: varz.version,
    startedAt: Date.parse(varz.start) || 0,
    cpuPercent: varz.cpu,
    memoryBytes: varz.mem,
    messagesPerSecond: rateOf(before, now),
    connections: varz.connections,
    slowConsumers: varz.slow_consumers,
    storedBytes: varz.jetstream?.stats?.storage ?? 0,
    free: jsz === null ? undefined : freeOf(jsz),
  };
}

function rateOf(before: MessageCount | null, now: MessageCount): number {
  if (before === null || before.serverId !== now.serverId || now.at <= before.at) return 0;
  return Math.max(0, Math.round(((now.messages - before.messages) / (now.at - before.at)) * 1_000));
}

function countsClientsSeparately({ version }: Varz): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 2 || (major === 2 && minor >= 11);
}
