import { jetstreamManager } from '@nats-io/jetstream';
import { expect, onTestFinished, test } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { planApply } from '../../model/apply/apply-plan.ts';
import { stepsToConfirm } from '../../model/apply/permanent-steps.ts';
import { withConsumerLosses } from './consumer-losses.ts';
import { readLiveAssets } from './live-assets.ts';

const NARROWER = `
version: 1
name: narrower
consumers:
  - { stream: MAIL, durable_name: sender, ack_policy: explicit, filter_subject: mail.a }
  - { stream: LOG, durable_name: reader, ack_policy: explicit, filter_subject: log.a }
`;

test('a check for lost messages that fails does not count as no loss', async () => {
  await using server = await ConfiguredServer.start('');
  const { streams, consumers } = await jetstreamManager(await server.connect({}));
  await streams.add({ name: 'MAIL', subjects: ['mail.*'], retention: 'interest' });
  await streams.add({ name: 'LOG', subjects: ['log.*'] });
  await consumers.add('MAIL', { durable_name: 'sender', ack_policy: 'explicit' });
  await consumers.add('LOG', { durable_name: 'reader', ack_policy: 'explicit' });
  const servers = [{ node: 'n1', address: `127.0.0.1:${server.clientPort}` }];
  const account = new AccountSession({ servers, login: NO_LOGIN });
  onTestFinished(() => account.close());
  await until('the session is connected', () => account.isWhole);
  const live = await readLiveAssets(account, { mappings: [], roles: [] });
  const planned = planApply(parseDesign(NARROWER).design, live, new Set());
  expect((await withConsumerLosses(planned, live, account)).flatMap(({ loses }) => loses)).toEqual([]);

  await account.close();
  const steps = await withConsumerLosses(planned, live, account);

  expect(stepsToConfirm(steps)).toMatchObject([
    { name: 'MAIL/sender', loses: ['Jetlab could not check whether MAIL deletes messages that sender has not acked'] },
  ]);
  expect(steps.find(({ name }) => name === 'LOG/reader')?.skips).toContain('could not check whether reader skips');
});
