import { formatCount } from '#basics/text/count.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';
import { clause } from '#features/design/model/compare/compare.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import type { Undo } from '#features/stream/model/stream.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import { permanentChangesOf } from '../../model/apply/permanent-steps.ts';

/** Takes snapshots of streams before a step changes them. */
export interface StreamSnapshots {
  undoFor(stream: string): Promise<Undo>;
  /**
   * Takes a snapshot and returns its id; `null` if there is nothing to save, or if Jetlab cannot save it.
   *
   * @param subjects the subjects that an undo must restore, if they differ from the stream's current subjects
   */
  takeBefore(stream: string, before: string, subjects?: string[]): Promise<string | null>;
  /**
   * Restores a deleted stream. It never replaces an existing stream, which may have acked messages that the snapshot
   * lacks.
   */
  putBack(id: string, stream: string): Promise<void>;
  /** Whether the snapshot with this id still exists. */
  has(id: string): boolean;
}

/** What was saved before a step deleted data, so that the step can be undone if a later one fails. */
export type Kept =
  /**
   * `id` is the snapshot's id. `messages` is the stream's message count before the step, or 0 if the step deletes none.
   * `removed` counts the messages that the stream had already deleted before the step.
   */
  | { of: 'stream'; stream: string; id: string | null; messages: number; removed: number }
  | { of: 'consumer'; ackFloor: number; retention: string }
  | null;

/** The stream that loses messages in a step; `null` if none does. */
function losingStream({ request, loses }: ApplyStep): string | null {
  if (request.do === 'delete-stream') return request.stream;
  return request.do === 'put-stream' && loses.length > 0 ? String(request.config['name']) : null;
}

/**
 * Marks the steps that cannot be undone, and moves them towards the end, so that no data is lost if an earlier step
 * fails. The order is: ordinary changes, updates with a permanent effect, reversible deletions, irreversible deletions.
 */
export async function withIrreversible(
  steps: readonly ApplyStep[],
  live: LiveAssets,
  snapshots: StreamSnapshots,
): Promise<ApplyStep[]> {
  const reported = await Promise.all(steps.map((step) => markIrreversible(step, live, snapshots)));
  const end = reported.findLastIndex((step) => step.does !== 'delete') + 1;
  const [changes, deletions] = [reported.slice(0, end), reported.slice(end)];
  return [
    ...changes.filter((step) => !isPostponed(step)),
    ...changes.filter(isPostponed),
    ...deletions.filter((step) => step.irreversible === null),
    ...deletions.filter((step) => step.irreversible !== null),
  ];
}

/**
 * Whether a step is a stream update with a permanent effect, which runs after the other changes. An update that changes
 * subjects is not postponed, because other steps may depend on it.
 */
function isPostponed({ request, undo, question, irreversible }: ApplyStep): boolean {
  if (request.do !== 'put-stream' || undo.do !== 'put-stream') return false;
  const subjectsOf = (config: object) => streamSubjects(config as PlannedStream).toSorted();
  const isPermanent = question !== undefined || irreversible !== null;
  return isPermanent && isSameValue(subjectsOf(request.config), subjectsOf(undo.config));
}

async function markIrreversible(planned: ApplyStep, live: LiveAssets, snapshots: StreamSnapshots): Promise<ApplyStep> {
  const changes = permanentChangesOf(planned, live, Date.now());
  const textsOf = (wanted: 'deletes' | 'locks') =>
    (changes ?? []).flatMap(({ kind, text }) => (kind === wanted ? [text] : []));
  const [deletions, reasons] = [textsOf('deletes'), textsOf('locks')];
  // Replace the planned `loses` with the deletions predicted from the stream's content. The planner compares only
  // configurations, so it has no message counts. The planner also misses a stream that is already over its limits and
  // would now begin to discard old messages.
  const step = { ...planned };
  if (deletions.length > 0) {
    step.loses = deletions.map(clause);
    step.question = `This deletes stored messages; the stream has ${formatCount(live.messages[step.name] ?? 0)}.`;
  }
  const stream = losingStream(step);
  const undo = stream === null ? null : await snapshots.undoFor(stream);
  if (undo !== null && undo.can !== 'undo') {
    // A lowered limit that deletes no stored message needs no snapshot.
    if (changes !== null && deletions.length === 0) step.loses = [];
    else reasons.push(undo.reason);
  }
  return reasons.length === 0 ? step : { ...step, irreversible: reasons.join(' ') };
}

/**
 * Saves the data that the step deletes.
 *
 * @param done the earlier steps of the apply
 * @throws if the data cannot be saved, in which case the step is not performed
 */
export async function keepBefore(
  step: ApplyStep,
  done: readonly ApplyStep[],
  account: AccountSession,
  snapshots: StreamSnapshots,
): Promise<Kept> {
  const { request } = step;
  if (request.do === 'delete-consumer') {
    const about = { request: request.consumer, stream: request.stream };
    const info = await account.api.consumerInfo(request.stream, request.consumer, about);
    const stream = await account.api.streamInfo(request.stream, about);
    const ackFloor = Number((info['ack_floor'] as { stream_seq?: number } | undefined)?.stream_seq ?? 0);
    return { of: 'consumer', ackFloor, retention: String((stream['config'] as { retention?: string })?.retention) };
  }
  const stream = losingStream(step);
  if (stream === null) return null;
  const { last, messages } = await stateOf(account, stream);
  // Take a snapshot before an update even if the update is marked irreversible. The reason may be only a setting that
  // cannot be changed back, and then a snapshot can still save the stream's messages.
  const canSave = step.irreversible === null || step.does === 'update';
  const reason = `${step.does === 'delete' ? 'deleted' : 'changed'} by applying a design`;
  const id = canSave ? await snapshots.takeBefore(stream, reason, subjectsBefore(done, stream)) : null;
  const isHarmless = step.does === 'update' && step.question === undefined;
  return { of: 'stream', stream, id, messages: isHarmless ? 0 : messages, removed: last - messages };
}

/**
 * Returns the subjects that a stream had before the steps `done`; `undefined` if none of them has updated it. A stream
 * that hands subjects over to another stream is updated twice. Its snapshot must have the original subjects, not those
 * after the first update.
 */
function subjectsBefore(done: readonly ApplyStep[], stream: string): string[] | undefined {
  const undo = done.find(({ kind, name }) => kind === 'stream' && name === stream)?.undo;
  return undo?.do === 'put-stream' ? [...streamSubjects(undo.config as PlannedStream)] : undefined;
}

/**
 * Sets `kept.messages` to 0 if an update turns out to have deleted no messages. The prediction before the update
 * assumes the worst case.
 */
export async function withActualLoss(kept: Kept, { request, undo }: ApplyStep, account: AccountSession): Promise<Kept> {
  if (kept?.of !== 'stream' || kept.messages === 0 || request.do !== 'put-stream' || undo.do !== 'put-stream')
    return kept;
  // Keep the predicted loss if `max_age` or `retention` changed, because the server may delete the messages only after
  // it has answered.
  if (['max_age', 'retention'].some((field) => !isSameValue(request.config[field], undo.config[field]))) return kept;
  const now = await stateOf(account, kept.stream).catch(() => null);
  return now !== null && now.last - now.messages === kept.removed ? { ...kept, messages: 0 } : kept;
}

/**
 * Returns the configuration that recreates a consumer so that it continues after its ack floor. For a work-queue or
 * interest stream the configuration is unchanged, because those streams delete acked messages.
 */
export function fromWhereItWas(
  config: Record<string, unknown>,
  { ackFloor, retention }: NonNullable<Kept> & { of: 'consumer' },
): Record<string, unknown> {
  if (retention !== 'limits' || ackFloor === 0) return config;
  const { opt_start_time: _time, ...rest } = config;
  return { ...rest, deliver_policy: 'by_start_sequence', opt_start_seq: ackFloor + 1 };
}

/** The number of messages in a stream, and its last sequence. */
export async function stateOf(account: AccountSession, stream: string): Promise<{ last: number; messages: number }> {
  const info = await account.api.streamInfo(stream, { request: stream, stream });
  const state = info['state'] as { last_seq?: number; messages?: number } | undefined;
  return { last: state?.last_seq ?? 0, messages: state?.messages ?? 0 };
}
