import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import type { Trace, TraceList } from '#broker/observe/trace/model/trace.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';

const TRACE_ID = '5f0c3a9e71d24b68a3e19c7742d0b6e1';

test('prints, lists, searches and saves the trace of an order that a killed leader delayed', async () => {
  await using lab = await CliLab.up();
  using folder = tempFolder('jetlab-trace-');
  await using ends = new AsyncDisposableStack();
  const servers = [0, 1, 2].map((node) => `127.0.0.1:${lab.firstPort + node}`);
  const open = async (name: string) =>
    ends.adopt(await connect({ servers, name, reconnectTimeWait: 100 }), (nc) => nc.close());
  const [api, billing] = [await open('api'), await open('billing')];
  const manager = await jetstreamManager(api);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await manager.consumers.add('ORDERS', { durable_name: 'bill', ack_policy: 'explicit' });
  const consumer = await jetstream(billing).consumers.get('ORDERS', 'bill');
  await consumer.consume({ expires: 1_000, idle_heartbeat: 500, callback: (message) => message.ack() });
  const traced = headers();
  traced.set('traceparent', `00-${TRACE_ID}-c41d7e02a9b35f68-01`);
  await jetstream(api).publish('orders.new', '{"order":"<A&1>"}');

  await lab.run('kill', 'leader:ORDERS');
  await until(
    'the order is stored',
    () => jetstream(api).publish('orders.new', '', { msgID: 'A2', headers: traced, timeout: 1_000 }),
    ASKED,
  );

  const trace = await until(
    'it is acked, and the election is on the timeline',
    () =>
      lab
        .json<Trace>('trace', 'ORDERS', '2')
        .then((now) => !now.isOpen && now.incidents.some(({ title }) => title === 'ORDERS had no leader') && now),
    ASKED,
  );
  expect(trace.sentence).toMatch(/^Reached billing and was acked after .* for a leader of ORDERS after you killed n\d/);
  expect(trace.incidents[0]?.title).toMatch(/^n\d killed from the command line$/);
  expect(trace.id).toBe(TRACE_ID);
  const { traces } = await lab.json<TraceList>('trace');
  expect(traces.find(({ title }) => title === 'ORDERS #2')).toMatchObject({ isSlow: true, totalMs: trace.totalMs });

  const [svg, otlp] = [join(folder.path, 'order.svg'), join(folder.path, 'order.json')];
  const found = await lab.run('trace', '--search', TRACE_ID, '--svg', svg, '--otlp', otlp);
  expect(found.out).toMatch(/^ORDERS #2: Reached billing.*\n! n\d killed.*└ billing delivery/s);
  expect(readFileSync(svg, 'utf8')).toContain('Trace of ORDERS #2');
  expect(readFileSync(otlp, 'utf8')).toContain(`"traceId": "${TRACE_ID}"`);
  expect((await lab.run('trace', 'ORDERS#1')).out).toContain('api publish orders.new');
  expect((await lab.run('messages', 'ORDERS', '--search', TRACE_ID.toUpperCase())).err).toContain(
    '1 of 2 messages matched',
  );
  expect(await lab.run('trace', 'ORDERS', '9')).toMatchObject({
    code: 1,
    err: expect.stringContaining('nor ORDERS has message 9'),
  });
  expect(await lab.run('trace', '--search', 'nothing')).toMatchObject({ code: 1 });
  expect(await lab.run('trace', 'ORDERS')).toMatchObject({ code: 2 });
});
