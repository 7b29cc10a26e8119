import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { permanentChanges, type PermanentChange } from '#features/config/model/stream/permanent-changes.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { DesignStep } from '../reports.ts';
import type { ApplyStep } from './apply-plan.ts';

/**
 * The effects of a stream update that no later update can undo. `null` for other steps, and if the content of the
 * stream is unknown.
 *
 * @param now milliseconds since the epoch
 */
export function permanentChangesOf(
  { name, request, undo }: ApplyStep,
  live: LiveAssets,
  now: number,
): PermanentChange[] | null {
  const content = live.contents?.[name];
  if (request.do !== 'put-stream' || undo.do !== 'put-stream' || content === undefined) return null;
  return permanentChanges(undo.config as StreamConfig, request.config as StreamConfig, content, now);
}

/**
 * Returns the steps that the user must confirm: those that lock a stream, or delete messages without a snapshot.
 * Returns none if the apply would be refused anyway.
 */
export function stepsToConfirm(steps: readonly DesignStep[]): DesignStep[] {
  if (steps.some(({ refused }) => refused.length > 0)) return [];
  // Deleting an empty stream needs no confirmation, because it can be recreated from its configuration.
  return steps.filter(
    ({ irreversible, does, loses }) => irreversible !== null && (does !== 'delete' || loses.length > 0),
  );
}

/** What a step deletes and why it cannot be undone, as sentences that begin with its name. */
export function formatIrreversible({ name, loses, irreversible }: DesignStep): string {
  return `${name}: ${loses.length > 0 ? `${loses.join(', ')}. ` : ''}${irreversible ?? ''}`;
}
