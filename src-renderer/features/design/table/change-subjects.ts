import type { PlannedSubject } from '#features/design/model/document.ts';
import { replaceItems, type EditStep } from '#features/design/model/edit/change.ts';
import { addSubjects } from '#features/design/model/edit/items.ts';
import { useDesign } from '../document/design-state.ts';

/**
 * Applies a patch to each subject in `changes`, keyed by index, and adds the subjects in `added`. All of that is one
 * undo step. Returns `null` on success, or an error message, such as for a duplicate subject.
 */
export function changeSubjects(
  changes: ReadonlyMap<number, Partial<PlannedSubject>>,
  added: readonly PlannedSubject[],
): string | null {
  const state = useDesign.getState();
  const design = state.history?.design;
  if (!design) return 'No design is open.';
  const next = new Map<number, PlannedSubject>();
  for (const [place, patch] of changes) {
    const item = design.subjects[place];
    if (!item) continue;
    const made: PlannedSubject = { ...item, ...patch };
    for (const key of Object.keys(patch)) if (made[key] === undefined) delete made[key];
    next.set(place, made);
  }
  const names = new Set<string>();
  for (const [place, item] of design.subjects.entries()) {
    const { subject } = next.get(place) ?? item;
    if (names.has(subject) && changes.get(place)?.subject !== undefined) return `The design already has ${subject}.`;
    names.add(subject);
  }
  const steps: EditStep[] = [...replaceItems('subjects', next)];
  steps.push(...addSubjects(design, added).steps);
  if (steps.length === 0) return null;
  const count = next.size + added.length;
  const only = next.size === 1 && added.length === 0 ? [...next.values()][0]?.subject : undefined;
  state.change({ title: `Change ${only ?? `${count} subjects`}`, steps });
  return null;
}
