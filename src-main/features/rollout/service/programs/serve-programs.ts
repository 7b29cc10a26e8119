import { newAnswers } from '#features/target/service/new-answers.ts';
import type { Target } from '#features/target/service/target.ts';
import { polled } from '#platform/rpc/polled.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { programs } from '../../contract/programs.ts';
import type { Applier } from '../apply/applier.ts';
import { RunningReader } from './read-running.ts';

const EVERY_MS = 1_000;

/** Serves the programs of the lab as a system of services. */
export function servePrograms({ target, applier }: { target: Target; applier: Applier }): Served<typeof programs> {
  return serve(programs, {
    'design.programs': async ({ since, ...names }) => {
      await newAnswers(target);
      return new RunningReader(target, applier).read(names, since);
    },
    'design.running': ({ since, ...names }) => {
      const reader = new RunningReader(target, applier);
      return polled(EVERY_MS, () =>
        reader
          .read(names, since)
          .catch((error: unknown) => ({ refusal: error instanceof Error ? error.message : String(error) })),
      );
    },
  });
}
