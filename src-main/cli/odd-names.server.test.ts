import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from './testing/run-cli.ts';

const ODD = 'odd\u001b[2J\u001b]0;title\u0007\u009b31m\r\nFORGED';

test('names, reasons and payloads of a program neither control the terminal nor start a line', async () => {
  await using lab = await CliLab.single('--ephemeral');
  await using stack = new AsyncDisposableStack();
  const client = stack.adopt(await connect({ port: lab.firstPort, name: ODD }), (own) => own.close());
  const { streams, consumers } = await jetstreamManager(client);
  await streams.add({ name: 'ODD', subjects: ['odd.>'], description: ODD });
  await consumers.add('ODD', { durable_name: 'w', ack_policy: 'explicit', description: ODD });
  for (const n of [1, 2]) await jetstream(client).publish(`odd.\u001b[2J${n}`, ODD);
  const [first] = await Array.fromAsync(
    await (await jetstream(client).consumers.get('ODD', 'w')).fetch({ max_messages: 2 }),
  );
  first?.term(ODD);
  await until('the call log has the term', async () => (await lab.run('calls')).out.includes('term'), ASKED);

  for (const line of [
    'why ODD/w',
    'calls',
    'calls nobody',
    'programs',
    'trace ODD 1',
    'stream info ODD',
    'consumer info ODD w',
    'messages ODD',
  ]) {
    const { out, err } = await lab.run(...line.split(' '));

    // oxlint-disable-next-line no-control-regex -- the test is about these characters
    expect(out + err, line).not.toMatch(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f]|^FORGED/m);
    if (line !== 'why ODD/w') expect(out + err, line).toMatch(/\[ESC]|\\u001b/);
  }
});
