import type { Feature } from '#core/feature.ts';
import { serve } from '#platform/rpc/serve.ts';
import { trial as part } from '../contract.ts';
import { TrialProcess } from './trial-process.ts';

/** Lets a window run `jetlab try` on a connected program. */
export const trial: Feature = ({ router, options, ends }) => {
  const trials = ends.use(new TrialProcess(options.entries.cli, options.workspaceDir));
  router.add(
    serve(part, {
      'trial.run': () => trials.run,
      'trial.start': ({ program }) => trials.start(program),
      'trial.stop': () => trials.stop(),
    }),
  );
};
