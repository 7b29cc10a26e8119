import { BRIEF_MS, Turns } from '#basics/node/wait/turns.ts';
import { CallRecord } from '../call/record.ts';
import { rootsWith } from './first-causes.ts';
import type { Tie } from './model/trace.ts';
import { Stored } from './stored.ts';
import type { Step, Tied, Ties } from './ties.ts';

/** A step with what it has caused. */
export interface Branch {
  step: Step;
  tie: Tie | null;
  effects: Branch[];
  /** How many of its effects are left out; `null` if it was not asked for them. */
  cut: number | null;
}

export interface Grown {
  roots: Branch[];
  /** The steps from the first cause to the one that was asked about. */
  path: Branch[];
  /** Whether the first root has a cause that is left out. */
  hasEarlier: boolean;
}

/** Time ties each step of a busy program to some other. Beyond so many guesses, the way back says nothing. */
const MAX_GUESSES = 8;

/** Goes back from a step to its first cause, and then forward to all effects, the nearest first. */
export async function grow(start: Step, ties: Ties, maxSpans: number): Promise<Grown> {
  const turns = new Turns(BRIEF_MS);
  const branches = new Map<Step, Branch>();
  let room = maxSpans;
  const add = (step: Step, tie: Tie | null): Branch => {
    const branch = { step, tie, effects: [], cut: null };
    branches.set(step, branch);
    // A delivery comes with the row of its wait. A stored message and a reply share the row of their publish or request.
    if (step instanceof CallRecord) room -= step.isDelivery ? 2 : Number(step.operation !== 'reply');
    else if (!(step instanceof Stored) || step.publish === null) room--;
    return branch;
  };

  const path = [add(start, null)];
  let [top, guesses, cause] = [path[0] as Branch, 0, ties.causeOf(start)];
  for (; cause !== null && !branches.has(cause.step); cause = ties.causeOf(top.step)) {
    if (room < maxSpans / 2 || (cause.tie.certainty === 'guess' && ++guesses > MAX_GUESSES)) break;
    const above = add(cause.step, null);
    above.effects.push(Object.assign(top, { tie: cause.tie }));
    path.push((top = above));
    if (turns.isDue) await turns.give();
  }
  const roots = (cause === null ? rootsWith(top.step, ties) : [{ step: top.step, tie: null }])
    .filter(({ step }, at) => step === top.step || (at < maxSpans / 4 && !branches.has(step)))
    .map(({ step, tie }) => (step === top.step ? Object.assign(top, { tie }) : add(step, tie)));

  // The effects of the step that was asked about come before those of its causes.
  const queue = [...path, ...roots.filter((root) => root !== top)];
  for (const branch of queue) {
    if (room <= 0) break;
    const effects: Tied[] = ties.effectsOf(branch.step).filter(({ step }) => !branches.has(step));
    branch.cut = 0;
    for (const { step, tie } of effects) {
      if (room > 0) queue.push((branch.effects[branch.effects.length] = add(step, tie)));
      else branch.cut++;
    }
    branch.effects.sort((a, b) => a.step.at - b.step.at);
    if (turns.isDue) await turns.give();
  }
  return { roots, path: path.reverse(), hasEarlier: cause !== null };
}
