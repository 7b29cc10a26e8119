import { toErrorData } from '#basics/errors/to-error-data.ts';
import { streamSubjects, type PlannedStream } from '#features/design/model/document.ts';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import { rolloutError } from '../../model/errors.ts';
import type { ApplyReport } from '../../model/reports.ts';
import { fromWhereItWas, stateOf, type Kept } from './kept-assets.ts';
import { perform, type RequestParts } from './perform-request.ts';

/**
 * Undoes the steps before a failed one, last first, and writes each result into the report. Applications keep
 * publishing meanwhile, so the rollback never replaces a stream with a snapshot, and never deletes a stream that has
 * stored a message.
 */
export async function rollBack(
  parts: RequestParts,
  done: readonly ApplyStep[],
  report: ApplyReport['steps'],
  kept: readonly Kept[],
): Promise<'rolled-back' | 'half'> {
  const inUse = new Map<string, unknown>();
  for (const step of done) await closeIfUnused(parts, step).catch((error: unknown) => inUse.set(step.name, error));
  let outcome: 'rolled-back' | 'half' = 'rolled-back';
  for (const [at, step] of [...done.entries()].toReversed()) {
    const line = report[at] as ApplyReport['steps'][number];
    try {
      // The rollback keeps a stream that has received messages. It keeps the stream's consumers too, because deleting
      // them would make an interest stream delete its messages.
      const stream = 'stream' in step.undo ? step.undo.stream : '';
      if (inUse.has(stream)) throw inUse.get(stream);
      await undo(parts, step, kept[at] ?? null);
      line.state = 'undone';
    } catch (error) {
      line.state = 'undo-failed';
      line.error = toErrorData(error, `Undo: ${step.title}`);
      outcome = 'half';
    }
  }
  return outcome;
}

/**
 * Prepares the deletion of a stream that the step has created. Checks that the stream has received no message, and
 * removes its subjects so that no message can arrive. A mirror or sourcing stream without subjects needs no check,
 * because it holds only copies.
 *
 * @throws JetlabError `design-stream-in-use` if a message has arrived. The stream then keeps its subjects
 */
async function closeIfUnused(parts: RequestParts, { request, name }: ApplyStep): Promise<void> {
  if (request.do !== 'put-stream' || !request.isNew) return;
  const { config } = request;
  if (streamSubjects(config as PlannedStream).length === 0) return;
  const update = (next: typeof config) => perform(parts, { do: 'put-stream', isNew: false, config: next }, name);
  const requireUnused = async (): Promise<void> => {
    const { last } = await stateOf(parts.account, name);
    if (last >= (Number(config['first_seq']) || 1)) throw rolloutError('design-stream-in-use', { stream: name });
  };
  await requireUnused();
  await update({ ...config, subjects: [`_jetlab.moving.${name}`], subject_transform: undefined, republish: undefined });
  await requireUnused().catch(async (error: unknown) => {
    await update(config);
    throw error;
  });
}

async function undo(parts: RequestParts, step: ApplyStep, kept: Kept): Promise<void> {
  if (kept?.of === 'stream' && step.does === 'delete' && kept.id !== null)
    return parts.keeper.putBack(kept.id, kept.stream);
  const request =
    kept?.of === 'consumer' && step.undo.do === 'put-consumer'
      ? { ...step.undo, config: fromWhereItWas(step.undo.config, kept) }
      : step.undo;
  await perform(parts, request, step.name);
  if (kept?.of === 'stream' && kept.messages > 0)
    throw rolloutError('design-messages-gone', { stream: kept.stream, snapshot: kept.id });
}
