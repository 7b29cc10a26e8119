import type { HostClient } from '#renderer/host/index.ts';
import type { Completion } from '#renderer/state/slots.tsx';

/** Returns autocomplete suggestions for a typed subject, taken from the subjects of the workspace's designs. */
export async function plannedSubjects(host: HostClient, typed: string): Promise<Completion[]> {
  const { subjects } = await host.call('design.complete', { typed: typed.slice(0, 1_024) });
  return subjects.map(({ subject, design, purpose }) => ({
    subject,
    from: purpose === '' ? `design ${design}` : `design ${design}: ${purpose}`,
  }));
}
