import type { TargetSession } from '#features/target/service/target.ts';
import { TrafficSample, type Seen } from './traffic-sample.ts';

export interface Sample {
  take(): Promise<ReturnType<TrafficSample['take']>>;
  close(): void;
}

/**
 * Samples what applications publish. In the lab, the links count it. A subscription is the last choice, because it is a
 * listener: a request that nobody answers then times out instead of failing with "no responders".
 */
export async function openSample(run: TargetSession): Promise<Sample> {
  const counts = await run.countPublishes?.();
  if (!counts) {
    const sample = new TrafficSample(run.account.pick('the traffic'));
    return { take: async () => sample.take(), close: () => sample.close() };
  }
  return {
    async take() {
      const subjects = new Map<string, Seen>();
      let [all, named] = [0, 0];
      for (const { subject, messages, bytes } of await counts.take()) {
        if (/^[$_]/.test(subject)) continue;
        all += messages;
        if (subject === '') continue;
        named += messages;
        const before = subjects.get(subject) ?? { messages: 0, bytes: 0 };
        subjects.set(subject, { messages: before.messages + messages, bytes: before.bytes + bytes });
      }
      return { subjects, messages: all, share: all === 0 ? 1 : named / all };
    },
    // An error means that the lab has stopped.
    close: () => void counts.end().catch(() => undefined),
  };
}
