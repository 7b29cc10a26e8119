import { ConfiguredServer } from '#broker/testing/index.ts';
import { RemoteTarget } from '#features/connection/service/remote-target.ts';
import { judgeCase } from '../../model/case-file.ts';
import { DiagnosisCase } from '../../model/diagnosis-case.ts';
import { serveDiagnosis } from '../serve-diagnosis.ts';
import type { Servers } from './situation-context.ts';

/** Starts one remote server with this configuration, and the diagnosis service for it. */
export async function remoteServers(config: string): Promise<Servers & AsyncDisposable> {
  const server = await ConfiguredServer.start(config);
  const about = { id: 'context/test', label: 'test', description: '', colour: null, urls: [] } as const;
  const target = new RemoteTarget(
    { ...about, urls: [], login: 'none', isSelected: false, mayChange: true, problem: null },
    async () => ({ addresses: [`127.0.0.1:${server.clientPort}`], login: {} }),
  );
  await target.ready();
  const served = serveDiagnosis({ target, streams: () => [], isOwn: false, losses: { of: () => [] } });
  return {
    connection: await server.connect(),
    connect: (options) => server.connect(options),
    port: server.clientPort,
    ask: async (question) =>
      judgeCase(
        DiagnosisCase.parse(await served['diagnosis.case'].handler({ watchMs: 700, ...question }, { actor: 'cli' })),
      ),
    [Symbol.asyncDispose]: async () => {
      await target.close();
      target.watch.close();
      await server[Symbol.asyncDispose]();
    },
  };
}
