import { valueOf, waitFor, type Lab } from '#cli/lab.ts';
import type { ValueOf } from '#features/contracts.ts';
import { unless } from './unless.ts';

export const LOAD = { rate: 50, size: 64 };
/** How many acks are collected before a fault and after it, as the baseline to compare with. */
const STEADY_ACKS = 75;
const TIMEOUT_MS = 45_000;

type Run = Exclude<ValueOf<'load.status'>, { at: 'idle' }>;

/** Returns the subject on which the load generator publishes to reach a stream. */
export async function loadSubjectOf(lab: Lab, stream: string): Promise<string> {
  const { literalSubjectOf } = await import('#features/stream/cli/format.ts');
  const { config } = await lab.host.call('stream.get', { name: stream });
  return literalSubjectOf({ subjects: config.subjects ?? [] }) ?? stream;
}

/**
 * Starts the load generator on a stream, to measure how a fault affects a publisher. Resolves once the generator has
 * received `STEADY_ACKS` acks.
 */
export async function startLoad(lab: Lab, stream: string) {
  const subject = await loadSubjectOf(lab, stream);
  const { runId } = await lab.host.call('load.start', { stream, subjects: [subject], ...LOAD });
  const until = (what: string, fits: (run: Run) => boolean) =>
    waitFor(lab, 'load.status', null, (now) => now.at !== 'idle' && now.runId === runId && fits(now), {
      what,
      withinMs: TIMEOUT_MS,
    }) as Promise<Run>;
  const acks = (more: number) =>
    until(`Publishing to ${stream}`, ({ at, figures }) => at === 'ended' || figures.acked >= more);
  let stopped: Promise<unknown> | null = null;
  const stop = () => (stopped ??= lab.host.call('load.stop', null).catch(() => undefined));
  await acks(STEADY_ACKS).catch((error: unknown) => stop().then(() => Promise.reject(error)));
  return {
    async finish(): Promise<Run> {
      const now = await valueOf(lab, 'load.status', null);
      await unless('not-ready-in-time', acks((now.at === 'idle' ? 0 : now.figures.acked) + STEADY_ACKS));
      await stop();
      return until('Stopping the load', ({ at }) => at === 'ended');
    },
    [Symbol.asyncDispose]: async () => {
      await stop();
    },
  };
}
