import { serve, type Served } from '#platform/rpc/serve.ts';
import { diagnosis } from '../contract.ts';
import { judgeCase, type DiagnosisCase } from '../model/case-file.ts';
import { explainRetention } from '../model/retention/explain-retention.ts';
import { consumerCase } from './consumer-case.ts';
import { fitToLogin } from './fit-to-login.ts';
import { publishCase } from './publish-case.ts';
import { retentionCase } from './retention-case.ts';
import type { Sources } from './sources.ts';

/**
 * Serves the commands that diagnose why messages are stuck. Each reads facts from the servers and applies the rules to
 * them. A consumer's counters are read twice, to see whether they change.
 */
export function serveDiagnosis(options: Sources): Served<typeof diagnosis> {
  const judge = (facts: DiagnosisCase) =>
    options.isOwn ? judgeCase(facts) : fitToLogin(options.target, judgeCase(facts));
  return serve(diagnosis, {
    'doctor.consumer': async (context) => judge(await consumerCase(options, context)),
    'doctor.publish': async (context) => judge(await publishCase(options, context)),
    'doctor.message': async (context) => explainRetention(await retentionCase(options, context)),
    'doctor.case': (context): Promise<DiagnosisCase> =>
      'consumer' in context ? consumerCase(options, context) : publishCase(options, context),
  });
}
