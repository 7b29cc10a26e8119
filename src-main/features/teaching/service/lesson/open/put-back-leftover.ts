import { LabFacts, type FactSources } from '../facts/lab-facts.ts';
import type { OpenLesson } from '../learner-store.ts';
import { AckOps } from '../perform/ack-ops.ts';
import { Listeners } from '../perform/listeners.ts';
import { Waiter } from '../perform/waiter.ts';
import { putBackSteps } from './put-back.ts';

/**
 * Undoes the changes of a lesson that was still open when its host exited, as soon as the lab is ready. If something
 * fails, tries again at the next start of the lab.
 *
 * @param options.after if the lab is stopping now, the time at which it started, so that the cleanup waits for a later
 *   start; otherwise `null`
 * @returns a function that cancels the cleanup
 */
export function putBackLeftover(
  open: OpenLesson,
  sources: FactSources,
  options: { onDone: () => void; after: number | null },
): () => void {
  const givenUp = new AbortController();
  let isBegun = false;
  const stop = sources.host.watch('lab.snapshot', null, ({ phase, startedAt }) => {
    if (isBegun || phase !== 'ready' || startedAt === options.after) return;
    isBegun = true;
    void putBackNow(open, sources, givenUp.signal)
      .then(options.onDone)
      .catch(() => undefined)
      .finally(() => queueMicrotask(stop));
  });
  return () => {
    givenUp.abort();
    stop();
  };
}

/** Undoes the changes of a lesson now. @throws JetlabError the error of the step that failed */
export async function putBackNow(open: OpenLesson, sources: FactSources, signal: AbortSignal): Promise<void> {
  const { host } = sources;
  const facts = new LabFacts(sources);
  try {
    const context = {
      host,
      facts: () => facts.at({ at: Date.now(), values: new Map() }),
      waiter: new Waiter(signal),
      ackOps: new AckOps(host),
      listeners: new Listeners(host),
      owns: open,
    };
    for (const step of putBackSteps(open, context)) await step.run();
  } finally {
    facts.close();
  }
}
