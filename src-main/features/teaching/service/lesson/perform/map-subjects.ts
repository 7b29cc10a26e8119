import { type PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import type { Host } from '#features/contracts.ts';
import { teachingError } from '../../../model/errors.ts';
import { callOther } from '../other-features.ts';

/** Adds and removes subject mappings of the lab's account, as a design does. Other mappings stay. */
export async function mapSubjects(host: Host, mappings: PlannedMapping[], remove: readonly string[]): Promise<void> {
  const text = `version: 1\nname: lesson\nmappings: ${JSON.stringify(mappings)}\n`;
  const { outcome, steps } = await callOther(host, 'design.apply', {
    design: { text },
    remove: remove.map((subject) => `mapping:${subject}`),
  });
  if (outcome === 'applied' || outcome === 'nothing-to-do') return;
  const reason = steps.find(({ error }) => error !== null)?.error?.message ?? 'the servers refused it';
  throw teachingError('lesson-action', { action: 'Map subjects', reason: reason.replace(/\.$/, '') });
}
