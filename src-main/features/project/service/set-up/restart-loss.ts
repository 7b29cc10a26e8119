import type { Stops } from '#features/cluster/model/memory-loss.ts';
import type { SetUpContext } from './context.ts';

/**
 * Asks what a change that restarts servers would lose. Give `question` to the `ProjectChange`, and `acceptsLoss` to the
 * command that makes it: a change with a question is made only if the user has confirmed it.
 *
 * @param stops which servers the change stops; `null` if it stops none
 * @param version the version of nats-server that the change chooses
 */
export async function restartLoss(
  { host }: SetUpContext,
  stops: Stops | null,
  version?: string,
): Promise<{ question: string | null; acceptsLoss: boolean }> {
  const question = stops === null ? null : await host.call('lab.restartLoss', { stops, version });
  return { question, acceptsLoss: question !== null };
}
