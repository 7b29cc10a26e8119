import type { PlannedSubject } from '#features/design/model/document.ts';
import { replaceItems } from '#features/design/model/edit/change.ts';
import { addSubjects, withPatch } from '#features/design/model/edit/items.ts';
import { aligned, nameOf, type RenamedToken } from '#features/design/model/move/follow-subjects.ts';
import { moveSubjects } from '#features/design/model/move/move-subjects.ts';
import { applied } from '#features/design/model/wiring/make-offer.ts';
import { useDesign } from '../document/design-state.ts';
import { makeMove } from '../document/moves.ts';

/**
 * Applies a patch to each subject in `changes`, keyed by index, and adds the subjects in `added`. All of that is one
 * undo step. Returns `null` on success, or an error message, such as for a duplicate subject.
 */
export function changeSubjects(
  changes: ReadonlyMap<number, Partial<PlannedSubject>>,
  added: readonly PlannedSubject[],
): string | null {
  const design = useDesign.getState().history?.design;
  if (!design) return 'No design is open.';
  const [next, renames] = [new Map<number, PlannedSubject>(), new Map<string, RenamedToken[]>()];
  for (const [at, { subject, ...fields }] of changes) {
    const item = design.subjects[at];
    if (!item) continue;
    next.set(at, withPatch(item, fields));
    if (subject !== undefined && subject !== item.subject) renames.set(item.subject, aligned(item.subject, subject));
  }
  const names = new Set(design.subjects.flatMap(({ subject }) => (renames.has(subject) ? [] : subject)));
  for (const tokens of renames.values()) {
    const name = nameOf(tokens) ?? '';
    if (names.has(name)) return `The design already has ${name}.`;
    names.add(name);
  }
  const steps = replaceItems('subjects', next);
  const move = renames.size === 0 ? null : moveSubjects(applied(design, { steps }), renames, '');
  steps.push(...(move?.steps ?? []));
  steps.push(...addSubjects(applied(design, { steps }), added).steps);
  const only = next.size === 1 && added.length === 0 ? [...next.values()][0]?.subject : undefined;
  const title = `Change ${only ?? `${next.size + added.length} subjects`}`;
  if (steps.length > 0) makeMove({ title, steps, sideEffects: move?.sideEffects ?? [] });
  return null;
}
