import { pollUntil } from '#basics/node/wait/index.ts';
import { DESIGN_FILE } from '#basics/text/file-limit.ts';
import { requireLimits } from '#broker/cluster/limits/model/limit-text.ts';
import {
  idOf,
  streamOf,
  type SyncPlan,
  type SyncResult,
  type SyncSource,
} from '#features/config/model/asset-change.ts';
import { projectError } from '../../model/errors.ts';
import { sourceOf, type ProjectChange } from '../../model/set-up.ts';
import { callOther } from '../call-other.ts';
import { readText } from '../read-file.ts';
import { nameIn } from '../request/request-files.ts';
import type { WantedBucket } from './buckets.ts';
import { LEADERS_WAIT, type SetUpContext } from './context.ts';

/** How long to wait until the cluster reports a configuration update that it has accepted. */
const UPDATE_WAIT = { timeoutMs: 2_000, everyMs: 200 };

/** The changes that the designer applies together, keyed by their ids in the designer. */
type Changes = Map<string, ProjectChange>;

/**
 * The server's reason for refusing each change, by the change's id. The reason is `null` for a consumer that was not
 * created because the change to its stream was refused.
 */
type Refusals = Map<string, string | null>;

/**
 * Updates the lab's streams, consumers, mappings and roles to match the design, and its existing buckets to match their
 * options. The designer applies all these changes as one operation, which can be undone.
 *
 * @returns whether the lab has all streams of the design now
 */
export async function setUpAssets(context: SetUpContext, buckets: readonly WantedBucket[]): Promise<boolean> {
  const { project, run, access, record } = context;
  const { design: path } = project;
  if (path !== undefined && !access.mayReadFile(path, [])) return false;
  const name = path === undefined ? project.sourceOf().file : nameIn(project.folder, path);
  const streams = buckets.flatMap(({ update }) => update ?? []);
  if (path === undefined && streams.length === 0 && !record.hasHadDesign) return true;
  let hasStreams = false;
  await run.attempt({ file: name, line: null }, async () => {
    const file = path === undefined ? null : { name, text: readText(path, DESIGN_FILE) };
    const { design: earlier, undoneUntil } = record;
    const source: SyncSource = { file, streams, earlier, undoneUntil, maxAckPending: ackPendingLimit(context) };
    const { changes, declared, undone, silent, remarks } = await planWithLeaders(context, source);
    run.remark(...remarks.map(({ line, text }) => `${sourceOf({ file: name, line })}: ${text}`));
    record.addUndone(undone);
    record.addDesign(declared);
    const open: Changes = new Map(
      changes.map((change) => {
        const id = idOf(change);
        const bucket = id in declared ? undefined : buckets.find(({ stream }) => id === `stream:${stream}`)?.change;
        const { refused, isInvalid, loses, question } = change;
        return [id, bucket ? { ...bucket, refused, isInvalid, loses, question } : { ...change, file: name }];
      }),
    );
    const postponed = run.mode === 'preview' ? [] : [...open.keys()].filter((id) => awaitsSuccessor(context, id, open));
    const admitted = new Map([...open].filter(([id, change]) => !postponed.includes(id) && run.admits(change)));
    // If this run does not create a missing stream, leave out the changes to its consumers too.
    const isLacking = (id: string): boolean => open.get(id)?.does === 'create' && !admitted.has(id);
    for (const id of admitted.keys()) if (isLacking(streamOf(id))) admitted.delete(id);
    const refusals: Refusals = new Map();
    try {
      const made = await apply(context, source, admitted, refusals);
      // Retry the refused changes if an update or a deletion was made. That may have made room for them, for example
      // under `max_streams`.
      const isRoomMade = made.some((id) => open.get(id)?.does !== 'create');
      const again: Changes = new Map([...open].filter(([id]) => isRoomMade && refusals.has(id)));
      for (const id of made) open.delete(id);
      for (const [id, change] of await plannedAgain(context, source, postponed, name))
        if (run.admits(change)) again.set(id, change);
      for (const id of again.keys()) refusals.delete(id);
      for (const id of await apply(context, source, again, refusals)) open.delete(id);
    } finally {
      for (const [id, change] of open) {
        const reason = refusals.get(id);
        if (typeof reason === 'string') run.refuse(change, reason);
      }
    }
    if (silent.length > 0) throw projectError('set-up-no-leader', { streams: silent });
    // If the deletion of a stream is still outstanding, keep its consumers in the record too. They are deleted together
    // with the stream, so they have no changes of their own.
    const stay = Object.keys(record.design).filter((id) => open.get(streamOf(id))?.does === 'delete');
    record.settleDesign(declared, new Set([...open.keys(), ...stay]));
    hasStreams = [...open.values()].every(({ kind, does }) => kind !== 'stream' || does !== 'create');
  });
  return hasStreams;
}

function ackPendingLimit({ project }: SetUpContext): number | undefined {
  return requireLimits(project.lab.limits ?? {}).max_ack_pending;
}

/**
 * Whether to postpone a change. An unconfirmed deletion of a consumer is postponed while new consumers are still to be
 * created on the same stream. In an interest stream, the new consumers retain messages that would be lost if the old
 * consumer were deleted first.
 */
function awaitsSuccessor({ run }: SetUpContext, id: string, changes: Changes): boolean {
  const change = changes.get(id);
  if (change?.kind !== 'consumer' || change.does !== 'delete' || run.isConfirmed(change)) return false;
  return [...changes].some(([other, { does }]) => does === 'create' && streamOf(other) === streamOf(id));
}

/** Plans the sync again against the lab's current state, and returns the changes with these ids. */
async function plannedAgain(context: SetUpContext, source: SyncSource, ids: string[], file: string): Promise<Changes> {
  if (ids.length === 0) return new Map();
  const { changes } = await planWithLeaders(context, source);
  return new Map(
    changes.filter((change) => ids.includes(idOf(change))).map((change) => [idOf(change), { ...change, file }]),
  );
}

/** Plans the sync, with retries, because after a start the streams do not answer until they have a leader. */
function planWithLeaders({ host, run }: SetUpContext, source: SyncSource): Promise<SyncPlan> {
  return pollUntil(
    () => callOther<SyncPlan>(host, 'design.planSync', source),
    ({ silent }) => silent.length === 0 || run.mode === 'preview',
    LEADERS_WAIT,
  );
}

/**
 * Applies the changes. If the server refuses one change, adds it to `refusals` and applies the others without
 * it. Returns the ids of the changes that were made.
 */
async function apply(
  context: SetUpContext,
  source: SyncSource,
  changes: Changes,
  refusals: Refusals,
): Promise<string[]> {
  const { host, run } = context;
  while (changes.size > 0) {
    const chosen = [...changes.keys()];
    const { failures, isPartial, remarks } = await callOther<SyncResult>(host, 'design.sync', { ...source, chosen });
    run.remark(...remarks);
    if (failures.length === 0) return confirmApplied(context, source, changes);
    for (const { id: failed, reason } of failures) {
      for (const [id, change] of changes) {
        const isOwn = id === failed || (failed === 'account' && (change.kind === 'mapping' || change.kind === 'role'));
        const lacksStream = streamOf(id) === failed && change.does === 'create';
        if (!isOwn && !lacksStream) continue;
        refusals.set(id, isOwn ? reason : null);
        changes.delete(id);
      }
    }
    if (isPartial || changes.size === chosen.length)
      throw projectError('set-up-stopped', { reason: failures.map(({ reason }) => reason).join('; ') });
    // Wait for leaders before the next attempt. The failed sync was rolled back, so a stream may be electing one.
    await planWithLeaders(context, source);
  }
  return [];
}

/**
 * Compares the updated assets with the files again, because a server can accept an update and ignore one of its fields.
 * Returns the ids of the changes that have taken effect.
 */
async function confirmApplied({ host, run }: SetUpContext, source: SyncSource, changes: Changes): Promise<string[]> {
  const stillDiffering = async (): Promise<SyncPlan['changes']> => {
    if (![...changes.values()].some(({ does }) => does === 'update')) return [];
    const plan = await callOther<SyncPlan>(host, 'design.planSync', source);
    return plan.changes.filter((change) => changes.get(idOf(change))?.does === 'update');
  };
  const differing = await pollUntil(stillDiffering, ({ length }) => length === 0, UPDATE_WAIT);
  return [...changes].flatMap(([id, change]) => {
    const fields = differing.find((other) => idOf(other) === id)?.fields;
    if (fields === undefined) {
      run.done(change);
      return [id];
    }
    const kept = fields.map(({ field, from }) => `${field} is still ${from}`).join(', ');
    run.admits({ ...change, fields, refused: [`the server has accepted the update, but ${kept}`] });
    return [];
  });
}
