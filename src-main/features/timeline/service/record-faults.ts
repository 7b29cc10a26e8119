import { formatLength } from '#basics/text/elapsed.ts';
import type { FaultRecipe, Injection } from '#broker/cluster/fault/model/fault.ts';
import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { EventKind } from '#features/event/model/event-kinds.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import { describeNodeOperation } from './format-action.ts';
import type { Recorder } from './recorder.ts';

/** Adds faults to the timeline, from their start to their end, with their proof. */
export class FaultRecorder {
  readonly #recorder: Recorder;
  readonly #events = new Map<string, number>();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /**
   * Adds a fault's event. Call it before the fault begins, so that the events of its first effects can name it as their
   * cause. Returns a function to call if injecting the fault fails.
   */
  begun(injection: Injection): (error: unknown) => void {
    this.changed(injection);
    return (error) => {
      const reason = error instanceof Error ? error.message : String(error);
      const event = this.#events.get(injection.id);
      if (event === undefined) return;
      this.#recorder.change(event, {
        title: `${injection.title}: refused`,
        text: `${whatOf(injection)} It was refused: ${reason}`,
        severity: 'late',
        open: false,
        endedAt: Date.now(),
      });
    };
  }

  changed(injection: Injection): void {
    const { id, nodes, endedAt, proof } = injection;
    const known = this.#events.get(id);
    const before = known === undefined ? {} : this.#recorder.get(known)?.facts;
    const reported = {
      at: injection.startedAt,
      open: endedAt === null,
      endedAt,
      title: titleOf(injection),
      text: textOf(injection),
      // Give a fault without proof the severity `late`. Events with that severity are never taken as the cause of
      // another event.
      severity: proof.state === 'unproved' ? ('late' as const) : ('info' as const),
      // Keep the event's earlier facts: the node's state change may have added how its process ended.
      facts: { ...before, ...factsOf(injection) },
    };
    if (known !== undefined) {
      this.#recorder.change(known, reported);
      return;
    }
    const event = this.#recorder.add({
      ...reported,
      lane: 'actions',
      kind: kindOf(injection.recipe),
      actor: injection.by,
      node: nodes.length === 1 ? (nodes[0] ?? null) : null,
      group: groupOf(injection.recipe),
    });
    this.#events.set(id, event.id);
  }
}

/**
 * Returns the event kind of a fault. A fault of a node's process has the kind of the equivalent action on that node.
 */
function kindOf({ kind }: FaultRecipe): EventKind {
  return operationOfEvent(`fault.${kind}`)?.kind ?? `fault.${kind}`;
}

/** Returns the title of a fault. For an ended pause or lame duck mode, it includes the duration. */
function titleOf({ recipe, title, proof, startedAt, endedAt }: Injection): string {
  if (proof.state === 'unproved') return `${title}: not proved`;
  const lasts = recipe.kind === 'node.pause' || recipe.kind === 'node.lame-duck';
  return lasts && endedAt !== null ? `${title} ${formatLength(endedAt - startedAt)}` : title;
}

/** The Raft group that the fault targets; `null` if it targets no single group, like a fault of a node or a link. */
function groupOf(recipe: FaultRecipe): string | null {
  if ('program' in recipe) return null;
  if ('consumer' in recipe) return consumerGroupId(recipe.stream, recipe.consumer);
  return recipe.kind === 'leader.step-down' ? recipe.group : null;
}

function factsOf(injection: Injection) {
  const { proof } = injection;
  return {
    fault: injection.id,
    nodes: injection.nodes.join(' '),
    resolved: injection.resolved.join(' '),
    ...injection.facts,
    proof: proof.state,
    evidence: proof.evidence,
    provedAfterMs: proof.state === 'proved' ? proof.tookMs : null,
    boundMs: injection.boundMs,
    endedBy: injection.endedBy,
    healed: injection.healed?.state ?? null,
  };
}

/**
 * Returns the full text of a fault: "Fault: n3 paused, by you. Proved after 12 ms: … It ended by itself after the set
 * time."
 */
function textOf(injection: Injection): string {
  return [whatOf(injection), formatProof(injection), formatEnd(injection), formatHealed(injection)]
    .filter((text) => text !== '')
    .join(' ');
}

/** Returns the first sentence about a fault: "n1 was killed with SIGKILL by you."; "Fault: n1–n2 cut, by you." */
function whatOf({ recipe, nodes: [node], title, by: actor }: Injection): string {
  const operation = operationOfEvent(`fault.${recipe.kind}`);
  if (operation !== null && node !== undefined) return describeNodeOperation(operation, node, actor).text;
  const by = formatByActor(actor).trim();
  return `Fault: ${title}${by === '' ? '' : `, ${by}`}.`;
}

function formatProof({ proof }: Injection): string {
  switch (proof.state) {
    case 'pending':
      return '';
    case 'proved':
      return `Proved${proof.tookMs === null ? '' : ` after ${formatLength(proof.tookMs)}`}: ${proof.evidence}`;
    case 'unproved':
      return `Not proved. Seen: ${proof.evidence}`;
  }
}

function formatHealed({ healed }: Injection): string {
  if (healed === null || healed.state === 'pending') return '';
  if (healed.state === 'unproved') return `Recovery not proved: ${healed.evidence}`;
  return `Recovered${healed.tookMs === null ? '' : ` after ${formatLength(healed.tookMs)}`}: ${healed.evidence}`;
}

function formatEnd({ endedBy, undo }: Injection): string {
  switch (endedBy) {
    case null:
      return '';
    case 'you':
    case 'clear-all':
      return undo === 'heals' ? 'Cleared.' : 'Cleared. Jetlab started the stopped nodes.';
    case 'bound':
      return 'It ended by itself after the set time.';
    case 'replaced':
      return 'A later fault replaced it.';
    case 'lab':
      return '';
  }
}
