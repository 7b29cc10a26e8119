import type { BootStep, ServerProgram } from '#broker/cluster/lab/model/lab.ts';
import { resolveServerProgram, type ProvisionContext } from '#broker/cluster/provision/index.ts';
import type { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { programEvidence } from './boot-steps.ts';

/**
 * The first step of a start: finds or downloads each of the given nats-server versions, and reports the progress. A
 * download cannot be cancelled. When `signal` aborts, this rejects with its reason and ignores the result.
 */
export async function findPrograms(
  where: Omit<ProvisionContext, 'onProgress'>,
  versions: readonly ServerVersion[],
  signal: AbortSignal,
  notify: (step: BootStep) => void,
): Promise<ServerProgram[]> {
  const startedAt = Date.now();
  const step: BootStep = {
    id: 'server-program',
    state: 'running',
    evidence: '',
    node: null,
    startedAt,
    tookMs: null,
    progress: null,
  };
  notify(step);
  const onProgress: ProvisionContext['onProgress'] = ({ text, done, total }) => {
    if (signal.aborted) return;
    const progress = done === undefined ? null : { done, total: total ?? null, unit: 'B' as const };
    notify({ ...step, evidence: text, progress });
  };
  const programs: ServerProgram[] = [];
  for (const version of versions) {
    const wanted = version === 'default' ? undefined : version;
    const found = resolveServerProgram({ ...where, version: wanted, onProgress });
    programs.push(await Promise.race([found, rejectOnAbort(signal)]));
  }
  const evidence = programs.map(programEvidence).join('. ');
  notify({ ...step, state: 'done', evidence, tookMs: Date.now() - startedAt });
  return programs;
}

function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const fail = (): void => reject(signal.reason as Error);
    if (signal.aborted) fail();
    else signal.addEventListener('abort', fail, { once: true });
  });
}
