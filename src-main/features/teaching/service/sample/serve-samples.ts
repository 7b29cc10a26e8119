import type { ChildProcess } from 'node:child_process';
import { forkNode } from '#basics/node/forked/forked-process.ts';
import type { CoreServices } from '#core/feature.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { sample } from '../../contract/sample.ts';
import { teachingError } from '../../model/errors.ts';
import type { SampleName } from '../../model/lesson/samples.ts';

/** The sample programs are the manual's examples, which connect without a login and without TLS. */
export function canRunSamples(lab: CoreServices['lab']): boolean {
  return !Object.values(lab.run.logins.account).some(Boolean);
}

/** Starts and kills the sample programs. They end with the lab. */
export function serveSamples(lab: CoreServices['lab'], entry: string): Served<typeof sample> {
  const running = new Map<SampleName, ChildProcess>();
  const kill = (only?: SampleName): void => {
    for (const [name, child] of running) if ((only ?? name) === name && running.delete(name)) child.kill('SIGKILL');
  };
  lab.beforeStop(() => kill());
  return serve(sample, {
    'sample.start': ({ name }) => {
      if (running.has(name)) return;
      if (!canRunSamples(lab)) {
        throw teachingError('lesson-action', {
          action: `Start ${name}`,
          reason: 'it needs a lab without logins and TLS',
        });
      }
      const env = { NATS_URL: clientUrls(lab.status.snapshot.value)[0] };
      const child = forkNode(entry, [name], { env, stdio: ['pipe', 'ignore', 'ignore', 'ipc'] });
      const forget = () => running.get(name) === child && running.delete(name);
      child.stdin?.on('error', () => undefined);
      running.set(name, child.once('exit', forget).on('error', forget));
    },
    'sample.resume': ({ name }) => void running.get(name)?.stdin?.write('\n'),
    'sample.kill': ({ name }) => kill(name),
  });
}
