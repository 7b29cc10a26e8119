import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { metricsUrl, scrapeConfig } from '../model/address.ts';
import { alertRules } from '../model/alert-rules.ts';

/** Whether `promtool` and `prometheus` are installed. They do not come with Jetlab's dependencies. */
const hasPrometheus = ['promtool', 'prometheus'].every((name) => spawnSync(name, ['--version']).status === 0);
const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
/** Returns a free port for the metrics. The lab reserves this range of ten ports, but uses only three of them. */
const port = (): number => lab.firstPort + 3_005;

beforeAll(async () => {
  const connection = await lab.connect();
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, max_bytes: 10_000_000 });
  await manager.consumers.add('ORDERS', {
    durable_name: 'billing',
    ack_policy: 'explicit',
    description: 'Sends "bills"',
  });
  for (let i = 0; i < 5; i++) await jetstream(connection).publish('orders.new', 'hello');
  const consumer = await jetstream(connection).consumers.get('ORDERS', 'billing');
  for await (const _ of await consumer.fetch({ max_messages: 2, expires: 5_000 }));
  await lab.call('metrics.serve', { isOn: true, port: port() });
});

test('serves what the command prints, and stops on request', async () => {
  const { text } = await lab.call('metrics.read', null);
  const answer = await fetch(metricsUrl(port()));

  expect(namesIn(await answer.text())).toEqual(namesIn(text));
  await lab.call('metrics.serve', { isOn: false });
  await expect(fetch(metricsUrl(port()))).rejects.toThrow('fetch failed');
  expect(await lab.call('metrics.serve', { isOn: true })).toMatchObject({ port: port(), problem: null });
});

test('gives readers at the same time the same answer, so that each node is asked once', async () => {
  const [one, two] = await Promise.all([lab.call('metrics.read', null), lab.call('metrics.read', null)]);
  const later = await lab.call('metrics.read', null);

  expect(one.text).toBe(two.text);
  expect(one.text).not.toBe(later.text);
});

/** Queries of the public Grafana dashboards "NATS Servers" and "NATS JetStream". */
const QUERIES = [
  ...[
    'cpu',
    'mem',
    'in_bytes',
    'in_msgs',
    'out_bytes',
    'out_msgs',
    'connections',
    'subscriptions',
    'slow_consumers',
  ].map((name) => `gnatsd_varz_${name}`),
  ...['storage', 'memory'].flatMap((kind) => {
    const [used, most] = [`jetstream_stats_${kind}`, `jetstream_config_max_${kind}`].map(
      (name) => `sum(gnatsd_varz_${name}{server_id=~".+"})`,
    );
    return [`${used}/${most}`, `${used}`, `${most}`];
  }),
  'sum(gnatsd_varz_connections{server_id=~"n1|n2"})',
  'sum(jetstream_server_total_consumers{server_id=~".+"})',
  'count by (server_id) (jetstream_server_total_streams)',
  ...['total_bytes', 'total_messages'].map((name) => `sum(jetstream_stream_${name}) by (stream_name)`),
  'sum(rate(jetstream_stream_last_seq{server_id=~".+",stream_name=~"ORDERS"}[10s])) by (stream_name)',
  ...['num_pending', 'num_ack_pending', 'delivered_consumer_seq'].flatMap((name) => {
    const series = `jetstream_consumer_${name}{server_id=~".+",stream_name=~"ORDERS",consumer_name=~"billing"}`;
    return [`sum(${series}) by (consumer_name)`, `- sum(rate(${series}[10s])) by (consumer_name)`];
  }),
];

describe.skipIf(!hasPrometheus)('with Prometheus', () => {
  test('promtool reads the metrics, and objects to nothing but the names of the exporter', async () => {
    const { text } = await lab.call('metrics.read', null);

    const { status, stderr } = spawnSync('promtool', ['check', 'metrics'], { input: text, encoding: 'utf8' });

    // Exit code 3 means that `promtool` parsed the metrics and has lint remarks.
    expect(status, stderr).toBe(3);
    const remarks = stderr.trim().split('\n');
    expect(remarks.filter((remark) => !/metric names? |metrics should (not )?have "_/.test(remark))).toEqual([]);
  });

  test('every query of the public boards has data, and a killed node raises its alert', async () => {
    using folder = tempFolder();
    const file = (name: string): string => join(folder.path, name);
    writeFileSync(file('rules.yml'), alertRules());
    writeFileSync(
      file('prometheus.yml'),
      `global: { evaluation_interval: 1s }\nrule_files: [rules.yml]\n${scrapeConfig(port()).replace('5s', '1s')}`,
    );
    const checked = spawnSync('promtool', ['check', 'config', file('prometheus.yml')], { encoding: 'utf8' });
    expect(checked.status, checked.stdout + checked.stderr).toBe(0);
    const address = `127.0.0.1:${port() + 1}`;
    const prometheus = spawn('prometheus', [
      `--config.file=${file('prometheus.yml')}`,
      `--storage.tsdb.path=${file('data')}`,
      `--web.listen-address=${address}`,
    ]);
    const ended = once(prometheus, 'exit');
    let said = '';
    prometheus.stderr.on('data', (text) => (said += String(text)));
    const ask = async (query: string): Promise<{ value: [number, string] }[]> => {
      const answer = await fetch(`http://${address}/api/v1/query?${new URLSearchParams({ query }).toString()}`);
      return ((await answer.json()) as { data: { result: { value: [number, string] }[] } }).data.result;
    };

    let empty: string[] = QUERIES;
    await until(
      'every query has data',
      async () => {
        const answers = await Promise.all(empty.map(ask));
        empty = empty.filter((_, i) => !answers[i]?.some(({ value }) => Number.isFinite(Number(value[1]))));
        return empty.length === 0;
      },
      { everyMs: 500, lastSeen: () => [...empty, said.slice(-500)] },
    );
    await lab.call('node.kill', { node: 'n3' });
    await until('the alert', async () => (await ask('ALERTS{alertname="NatsServerDown",server_id="n3"}')).length === 1);

    // Wait for the node's other series to disappear, because the alert can fire before a scrape has marked them as
    // stale.
    await until('n3 has no figures', async () => (await ask('gnatsd_varz_cpu{server_id="n3"}')).length === 0);
    expect(await ask('gnatsd_varz_cpu')).toHaveLength(2);
    prometheus.kill();
    await ended;
  });
});

/**
 * Returns the `# TYPE` line of each metric. Leaves out the request counters of the monitor endpoints, because a
 * server's first response does not have them yet.
 */
function namesIn(metrics: string): string[] {
  return metrics.split('\n').filter((line) => line.startsWith('# TYPE') && !line.includes('http_req_stats'));
}
