import type { LabSnapshot } from '#domain/lab/lab.ts';
import { describeMemoryLoss, type Stops } from '#features/stream/model/memory-loss.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { ProjectChange } from '../../model/set-up.ts';
import { valueOfOther } from '../call-other.ts';
import type { SetUpContext } from './context.ts';

/**
 * Returns the question that the user must confirm if a change stops servers and so empties memory streams. `question`
 * is `null` if nothing would be lost. Spread the result into the `ProjectChange`.
 *
 * @param stops which servers the change stops; `null` if it stops none
 */
export async function memoryLoss(
  { host, streams }: SetUpContext,
  stops: Stops | null,
): Promise<Pick<ProjectChange, 'question'>> {
  if (stops === null || streams.size === 0) return { question: null };
  // Poll the lab first, because the last poll may lack the messages of the last seconds.
  await host.call('lab.lookAgain', null);
  const [list, snapshot] = await Promise.all([
    valueOfOther<StreamSummary[]>(host, 'stream.list', () => true),
    valueOfOther<LabSnapshot>(host, 'lab.snapshot', () => true),
  ]);
  const loss = describeMemoryLoss(list, snapshot, stops);
  return { question: loss === null ? null : `This restarts the servers, which ${loss}.` };
}
