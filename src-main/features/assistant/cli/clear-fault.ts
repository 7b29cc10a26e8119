import { isJetlabError } from '#basics/errors/errors.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { valueOf, type Lab } from '#cli/lab.ts';

/** Clears a fault, and records on the timeline who cleared it. */
export async function clearFault({ host }: Lab, { id, title }: Injection): Promise<void> {
  const text = `The fault “${title}” was cleared by the assistant.`;
  await host.call('assistant.note', { kind: 'clear', title: 'Fault cleared', text });
  await host.call('fault.clear', { id }).catch((error: unknown) => {
    // `fault-unknown` is ignored: it means that the fault has just ended by itself.
    if (!isJetlabError(error, 'fault-unknown')) throw error;
  });
}

/** Clears each fault in `own` that is still active, and returns the titles of the cleared faults. */
export async function clearOwn(lab: Lab, own: readonly Injection[]): Promise<string[]> {
  const active = (await valueOf(lab, 'fault.injections', null)).filter(
    ({ id, endedAt }) => endedAt === null && own.some((item) => item.id === id),
  );
  for (const fault of active) await clearFault(lab, fault);
  return active.map(({ title }) => title);
}
