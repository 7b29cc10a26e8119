import { afterAll } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until, type TestCluster } from '#broker/testing/index.ts';
import { AccountSession } from '#platform/nats/account-session.ts';

/** A session for all tests of a file, connected to every node of the cluster. */
export function openAccount(lab: TestCluster): AccountSession {
  const account = forAllTests(async () => {
    const servers = lab.nodes.map((node) => ({ node, address: `127.0.0.1:${lab.ports(node).directClient}` }));
    const session = new AccountSession({ servers, login: NO_LOGIN });
    await until('the session is connected', () => session.connected().length === 3);
    return session;
  });
  afterAll(() => account.close());
  return account;
}
