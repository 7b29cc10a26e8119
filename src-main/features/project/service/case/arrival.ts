import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { CoreServices } from '#core/feature.ts';
import { CaseArrival } from '../../model/case.ts';
import { ARRIVING, readArrival, writeArrival, type KeptArrival } from './arrival-file.ts';
import { PARTS } from './case-file.ts';
import { unpackMasked } from './masked-streams.ts';

/**
 * Fills the new lab of an opened case with the case's data, and imports the case's recording. This happens only once.
 * It sends none of the case's requests and starts none of its mocks.
 */
export class Arrival {
  /** Resolves once the case is loaded. In a workspace that was not created from a case, it resolves immediately. */
  readonly over: Promise<void>;
  #kept: KeptArrival | null;

  constructor(services: CoreServices, onOver: () => void) {
    const { router, workspace, log } = services;
    const kept = (this.#kept = readArrival(workspace.files.root));
    this.over = Promise.resolve();
    if (kept === null || kept.isOver) return;
    const ready = Promise.withResolvers<void>();
    router.onBegin(() => {
      const stop = router
        .hostFor('app')
        .watch('lab.snapshot', null, ({ phase }) => phase === 'ready' && ready.resolve());
      services.ends.defer(stop);
      void ready.promise.then(stop);
    });
    this.over = ready.promise
      .then(async () => {
        this.#kept = await arrive(services, kept);
        onOver();
      })
      .catch((error: unknown) => log.write('warn', 'a case did not arrive', { text: String(error) }));
  }

  /** The progress of loading the case; `null` for a workspace that was not created from a case. */
  get state(): CaseArrival | null {
    return this.#kept && CaseArrival.parse(this.#kept);
  }
}

async function arrive({ router, workspace, lab }: CoreServices, kept: KeptArrival): Promise<KeptArrival> {
  const host = router.hostFor('app');
  const dir = join(workspace.files.root, ARRIVING);
  const [streams, path] = [join(dir, PARTS.streams), join(dir, PARTS.recording)];
  const problems: string[] = [];
  const failed = (error: unknown): null => {
    problems.push(toErrorData(error, 'case.open').message);
    return null;
  };
  if (kept.state !== null)
    await host
      .call('labState.restore', { id: kept.state.id, keepsBefore: false, confirm: kept.state.name })
      .catch(failed);
  if (existsSync(streams)) problems.push(...(await unpackMasked(lab, streams)));
  const recording = existsSync(path) ? await host.call('recording.open', { path }).catch(failed) : null;
  const arrived = { ...kept, isOver: true, problems, recording: recording?.id ?? null };
  writeArrival(workspace.files.root, arrived);
  await rm(dir, { recursive: true, force: true, maxRetries: 5 });
  return arrived;
}
