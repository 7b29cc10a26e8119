import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
/**
 * The entry point of the process that sets up a project for `startCluster`. The messages that it exchanges with its
 * parent are defined in `broker/embed/project-protocol.ts`.
 */
import type { FromSetUp, ToSetUp } from '#broker/embed/project-protocol.ts';
import { hostEntries } from '#platform/workspace/entries.ts';
import { setUpTestCluster } from './set-up-test-cluster.ts';
import { projectIn, settingsOf } from './settings.ts';

const [folder = '', nodes = ''] = process.argv.slice(2);
const self = import.meta.url;
// `hostEntries` expects the URL of a file that is two folders below the root. This file is deeper in the source tree,
// so pass the URL of `cli/main.ts` when running from source.
const { entries } = hostEntries(
  self.endsWith('.ts') ? self.replace(/features\/project\/service\/.*$/, 'cli/main.ts') : self,
);

// Exit when the parent disconnects. A running set-up removes its temporary folder in an `exit` listener.
process.once('disconnect', () => process.exit());
serve().catch((error: unknown) => exchange(failure(error)));

async function serve(): Promise<void> {
  const project = projectIn(folder);
  const settings = settingsOf(project, nodes === '' ? null : Number(nodes));
  const account = {
    present: settings.account,
    async write(next: AccountExtras): Promise<void> {
      const answer = await exchange({ is: 'write-account', account: next });
      if (answer.is === 'account-written' && answer.refusal !== null) {
        const request = 'the mappings and roles';
        throw natsError('server-refused', { request, description: answer.refusal, serverCode: 0, httpCode: 500 });
      }
      account.present = next;
    },
  };
  let request = await exchange({ is: 'settings', settings });
  while (request.is === 'set-up') {
    const cluster = { address: request.address, nodes: settings.nodes, account };
    request = await exchange(await setUpTestCluster(project, cluster, entries).catch(failure));
  }
}

function exchange(message: FromSetUp): Promise<ToSetUp> {
  process.send?.(message);
  return new Promise((resolve) => process.once('message', (answer) => resolve(answer as ToSetUp)));
}

function failure(error: unknown): FromSetUp {
  const { code, message, help } = toErrorData(error, 'startCluster');
  return { is: 'failed', code, message: `${message} ${help}` };
}
