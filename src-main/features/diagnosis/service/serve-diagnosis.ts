import { serve, type Served } from '#platform/rpc/serve.ts';
import { diagnosis } from '../contract.ts';
import type { Sources } from './sources.ts';

/** Loads the rules on the first diagnosis. There are many, so loading them at start-up would slow every start. */
const rules = () => import('./diagnose.ts');

/** Serves the commands that diagnose why messages are stuck. */
export function serveDiagnosis(sources: Sources): Served<typeof diagnosis> {
  return serve(diagnosis, {
    'doctor.consumer': async (question) => (await rules()).diagnose(sources, question),
    'doctor.publish': async (question) => (await rules()).diagnose(sources, question),
    'doctor.message': async (message) => (await rules()).explainMessage(sources, message),
    'doctor.copies': async ({ stream }) => (await rules()).compareCopies(sources, stream),
    'doctor.case': async (question) => (await rules()).readCase(sources, question),
    'doctor.judge': async (found) => (await rules()).judgeOnServers(sources, found),
  });
}
