import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { CHECKS } from '#features/health/model/checks/index.ts';
import { viewOf } from '#features/health/model/view.ts';
import { alertRules } from './alert-rules.ts';

const ofStream = 'account="LAB",stream_name="ORDERS"';
const ofConsumer = `${ofStream},consumer_name="billing",is_consumer_leader`;

/** For each threshold: the last value that does not fire an alert, and the first one that does. */
const EDGES = { ofThousand: [900, 901], redelivered: [10, 11], pending: [2_000, 2_001] } as const;

interface Case {
  alert: string;
  /** Input series that must fire the alert, with one value per minute in promtool's notation. */
  fires: Record<string, string>;
  isSilent: Record<string, string>;
  labels: Record<string, string>;
  says: string;
}

const CASES: Case[] = [
  {
    alert: 'NatsServerDown',
    fires: { 'gnatsd_healthz_status_value{server_id="n1",value="unreachable"}': '0+0x20' },
    isSilent: { 'gnatsd_healthz_status_value{server_id="n1",value="ok"}': '1+0x20' },
    labels: { severity: 'critical', server_id: 'n1', value: 'unreachable' },
    says: 'n1 does not answer.',
  },
  {
    alert: 'NatsServerUnhealthy',
    fires: { 'gnatsd_healthz_status{server_id="n1"}': '1+0x20' },
    isSilent: { 'gnatsd_healthz_status{server_id="n1"}': '0+0x20' },
    labels: { severity: 'warning', server_id: 'n1' },
    says: 'n1 says that it is not healthy.',
  },
  {
    alert: 'NatsStreamWithoutLeader',
    fires: { [`jetstream_stream_last_seq{${ofStream},stream_leader="",is_stream_leader="false"}`]: '0+0x20' },
    // A standalone server also reports an empty leader name, but it must not fire the alert.
    isSilent: { [`jetstream_stream_last_seq{${ofStream},stream_leader="",is_stream_leader="true"}`]: '0+0x20' },
    labels: { severity: 'critical', account: 'LAB', stream_name: 'ORDERS' },
    says: 'ORDERS has no leader, so it stores nothing.',
  },
  ...['Storage', 'Memory'].map((kind) => {
    const series = (used: number) => ({
      [`gnatsd_varz_jetstream_stats_${kind.toLowerCase()}{server_id="n1"}`]: `${used}+0x20`,
      [`gnatsd_varz_jetstream_config_max_${kind.toLowerCase()}{server_id="n1"}`]: '1000+0x20',
    });
    return {
      alert: `NatsJetStream${kind}NearlyFull`,
      fires: series(EDGES.ofThousand[1]),
      isSilent: series(EDGES.ofThousand[0]),
      labels: { severity: 'warning', server_id: 'n1' },
      says: `JetStream on n1 uses 90.1% of its ${kind.toLowerCase()}.`,
    };
  }),
  {
    alert: 'NatsSlowConsumer',
    fires: { 'gnatsd_varz_slow_consumers{server_id="n1"}': '3+0x10 4+0x9' },
    isSilent: { 'gnatsd_varz_slow_consumers{server_id="n1"}': '3+0x20' },
    labels: { severity: 'warning', server_id: 'n1' },
    says: 'n1 closed the connection of a client that read too slowly.',
  },
  {
    alert: 'NatsConsumerBehind',
    fires: { [`jetstream_consumer_num_pending{${ofConsumer}="true"}`]: `${EDGES.pending[1]}+0x20` },
    isSilent: { [`jetstream_consumer_num_pending{${ofConsumer}="true"}`]: `${EDGES.pending[0]}+0x20` },
    labels: { severity: 'warning', ...labelsOf(`${ofConsumer}="true"`) },
    says: '2001 messages wait for ORDERS/billing.',
  },
  {
    alert: 'NatsConsumerRedelivers',
    fires: {
      [`jetstream_consumer_num_redelivered{${ofConsumer}="true"}`]: `${EDGES.redelivered[1]}+0x20`,
      [`jetstream_consumer_delivered_consumer_seq{${ofConsumer}="true"}`]: '100+0x20',
    },
    isSilent: {
      [`jetstream_consumer_num_redelivered{${ofConsumer}="true"}`]: `${EDGES.redelivered[0]}+0x20`,
      [`jetstream_consumer_delivered_consumer_seq{${ofConsumer}="true"}`]: '100+0x20',
    },
    labels: { severity: 'warning', ...labelsOf(`${ofConsumer}="true"`) },
    says: 'ORDERS/billing has delivered 11% of its messages more than once.',
  },
];

test('each alert has a case', () => {
  const alerts = [...alertRules().matchAll(/alert: (\w+)/g)].map(([, name]) => name);

  expect(CASES.map(({ alert }) => alert)).toEqual(alerts);
});

/** Whether `promtool`, which comes with Prometheus, is installed. */
const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

test.skipIf(!hasPromtool)('each alert fires for its cause alone, as promtool finds', () => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-alerts-'));
  const tests = CASES.flatMap(({ alert, fires, isSilent, labels, says }) =>
    [fires, isSilent].map((series) => ({
      interval: '1m',
      input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
      alert_rule_test: [
        {
          eval_time: '15m',
          alertname: alert,
          exp_alerts: series === fires ? [{ exp_labels: labels, exp_annotations: { summary: says } }] : [],
        },
      ],
    })),
  );
  writeFileSync(join(dir, 'rules.yml'), alertRules());
  writeFileSync(join(dir, 'test.yml'), JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: '1m', tests }));

  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', join(dir, 'test.yml')], {
    encoding: 'utf8',
  });
  rmSync(dir, { recursive: true });

  expect(status, stdout + stderr).toBe(0);
});

test.each([
  {
    code: 'SERVER_005',
    edge: EDGES.ofThousand,
    jsz: (storage: number) => ({ storage, config: { max_storage: 1_000 } }),
  },
  { code: 'SERVER_005', edge: EDGES.ofThousand, jsz: (memory: number) => ({ memory, config: { max_memory: 1_000 } }) },
  {
    code: 'OPT_SYS_002',
    edge: EDGES.redelivered,
    jsz: (count: number) => withConsumer({ num_redelivered: count, delivered: { consumer_seq: 100 } }),
  },
  {
    code: 'JETLAB_CONSUMER_PENDING',
    edge: EDGES.pending,
    jsz: (count: number) => withConsumer({ num_pending: count }),
  },
])('the check $code has the threshold of the alert', ({ code, edge, jsz }) => {
  const isFound = edge.map((figure) => {
    const node = {
      name: 'n1',
      varz: null,
      jsz: Jsz.parse(jsz(figure)),
      isOfLeaders: false,
      health: null,
      routes: null,
    };
    const nodes = [{ ...node, slow: null, leafs: null, gateways: null, process: null }];
    const earlier = { at: 0, slow: {}, pending: { [consumerGroupId('ORDERS', 'billing')]: figure } };
    const view = viewOf({ at: Date.now(), nodes, groups: [], account: null, earlier, standing: [] });
    const [judged] = CHECKS.find((check) => check.code === code)?.judge(view) ?? [];
    return judged?.[1];
  });

  expect(isFound).toMatchObject([{ result: 'ruled-out' }, { cause: expect.any(String) as string }]);
});

function withConsumer(figures: object): object {
  const consumer = { name: 'billing', created: '2026-01-01T00:00:00Z', config: { max_ack_pending: 1_000 }, ...figures };
  return { account_details: [{ stream_detail: [{ name: 'ORDERS', consumer_detail: [consumer] }] }] };
}

function labelsOf(text: string): Record<string, string> {
  return Object.fromEntries([...text.matchAll(/(\w+)="(.*?)"/g)].map(([, name = '', value = '']) => [name, value]));
}
