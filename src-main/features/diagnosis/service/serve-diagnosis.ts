import { serve, type Served } from '#platform/rpc/serve.ts';
import { diagnosis } from '../contract.ts';
import type { Sources } from './sources.ts';

/** Loads the rules on the first diagnosis. There are many, so loading them at start-up would slow every start. */
const rules = () => import('./diagnose.ts');

/** Serves the commands that diagnose why messages are stuck. */
export function serveDiagnosis(sources: Sources): Served<typeof diagnosis> {
  return serve(diagnosis, {
    'diagnosis.consumer': async (question) => (await rules()).diagnose(sources, question),
    'diagnosis.publish': async (question) => (await rules()).diagnose(sources, question),
    'diagnosis.message': async (message) => (await rules()).explainMessage(sources, message),
    'diagnosis.copies': async ({ stream }) => (await rules()).compareCopies(sources, stream),
    'diagnosis.case': async (question) => (await rules()).readCase(sources, question),
    'diagnosis.judge': async (found) => (await rules()).judgeOnServers(sources, found),
  });
}
