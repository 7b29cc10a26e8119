import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { metricsText, type NodeReports } from './metrics-text.ts';

const silent: NodeReports = { node: 'n1', varz: null, jsz: null, connz: null, routez: null, healthz: null };

function linesOf(reports: Partial<NodeReports>, name = ''): string[] {
  const lines = metricsText([{ ...silent, ...reports }]).split('\n');
  return lines.filter((line) => line.startsWith(name) && line !== '' && !line.startsWith('#'));
}

test('writes each name once, with its help and type, and the nodes below it', () => {
  const text = metricsText([
    { ...silent, varz: { mem: 7, cpu: 1.5 } },
    { ...silent, node: 'n2', varz: { cpu: 2 } },
  ]);

  expect(text).toBe(`# HELP gnatsd_healthz_status_value 1 if /healthz is ok
# TYPE gnatsd_healthz_status_value gauge
gnatsd_healthz_status_value{server_id="n1",value="unreachable"} 0
gnatsd_healthz_status_value{server_id="n2",value="unreachable"} 0
# HELP gnatsd_varz_cpu cpu in /varz
# TYPE gnatsd_varz_cpu gauge
gnatsd_varz_cpu{server_id="n1"} 1.5
gnatsd_varz_cpu{server_id="n2"} 2
# HELP gnatsd_varz_mem mem in /varz
# TYPE gnatsd_varz_mem gauge
gnatsd_varz_mem{server_id="n1"} 7
`);
});

test('names the numbers of /varz as the exporter does, and leaves out what it leaves out', () => {
  const varz = {
    version: '2.15.1',
    git_commit: 'abc',
    start: '2026-12-19T10:00:00.123456789Z',
    connect_urls: ['a'],
    system_account: 'SYS',
    auth_required: true,
    cluster: { name: 'lab', cluster_port: 6222, pool_size: -1 },
    leaf: { port: 1 },
    http_req_stats: { '/': 3, '/varz': 4 },
  };

  expect(linesOf({ varz }, 'gnatsd_varz')).toEqual([
    'gnatsd_varz_cluster_name{server_id="n1",value="lab"} 1',
    'gnatsd_varz_cluster_pool_size{server_id="n1"} -1',
    'gnatsd_varz_http_req_stats{server_id="n1"} 3',
    'gnatsd_varz_http_req_stats_varz{server_id="n1"} 4',
    'gnatsd_varz_start{server_id="n1"} 1797674400123',
    'gnatsd_varz_version{server_id="n1",value="2.15.1"} 1',
  ]);
});

test('takes the figures of JetStream from /jsz where /varz has none', () => {
  const jsz = { storage: 5, streams: 9, config: { max_storage: 10 } };

  expect(linesOf({ varz: { jetstream: {} }, jsz }, 'gnatsd_varz_jetstream')).toEqual([
    'gnatsd_varz_jetstream_config_max_storage{server_id="n1"} 10',
    'gnatsd_varz_jetstream_stats_storage{server_id="n1"} 5',
  ]);
});

test('labels a consumer with its stream, its leaders and its description', () => {
  const consumer = {
    name: 'billing',
    cluster: { leader: 'n2' },
    config: { description: 'Sends "bills"\nin C:\\out' },
    delivered: { last_active: '2026-12-19T10:00:00Z' },
    num_pending: 4,
  };
  const stream = {
    name: 'ORDERS',
    cluster: { leader: 'n1' },
    stream_raft_group: 'S-1',
    consumer_detail: [consumer],
    sources: [
      { name: 'EU', lag: 3 },
      { name: 'EU', lag: 0 },
    ],
  };
  const jsz = {
    now: '2026-12-19T10:00:02.5Z',
    meta_cluster: { name: 'lab', leader: 'n3' },
    account_details: [{ name: 'LAB', id: 'A', stream_detail: [stream] }],
  };
  const ofStream =
    'server_id="n1",server_name="n1",cluster="lab",domain="",meta_leader="n3",is_meta_leader="false",' +
    'account="LAB",account_name="LAB",account_id="A",' +
    'stream_name="ORDERS",stream_leader="n1",is_stream_leader="true",stream_raft_group="S-1"';
  const ofConsumer = String.raw`consumer_name="billing",consumer_leader="n2",is_consumer_leader="false",consumer_desc="Sends \"bills\"\nin C:\\out"`;

  expect(linesOf({ jsz }, 'jetstream_consumer_num_pending')).toEqual([
    `jetstream_consumer_num_pending{${ofStream},${ofConsumer}} 4`,
  ]);
  expect(linesOf({ jsz }, 'jetstream_consumer_last')).toEqual([
    `jetstream_consumer_last_delivery_seconds{${ofStream},${ofConsumer}} 2.5`,
  ]);
  expect(linesOf({ jsz }, 'jetstream_stream_source_lag')).toEqual([
    `jetstream_stream_source_lag{${ofStream},source_name="EU",source_api="",source_deliver=""} 3`,
  ]);
});

test('sums up the connections, and says nothing about who they are', () => {
  const connz = {
    num_connections: 2,
    connections: [
      { name: 'secret-app', authorized_user: 'ann', in_msgs: 3 },
      { name: 'other', in_msgs: 4 },
    ],
  };
  const text = metricsText([{ ...silent, connz }]);

  expect(text).toContain('# TYPE gnatsd_connz_in_msgs counter\ngnatsd_connz_in_msgs{server_id="n1"} 7\n');
  expect(text).toContain('gnatsd_connz_num_connections{server_id="n1"} 2\n');
  expect(text).not.toMatch(/secret-app|ann/);
});

test('every answer of a server gives lines that Prometheus can read', async () => {
  const report = fc.dictionary(
    fc.constantFrom('routes', 'connections', 'account_details', 'stream_detail', 'name', 'cluster', 'start', 'a "b"'),
    fc.jsonValue(),
  );
  await fc.assert(
    fc.property(report, report, (one, two) => {
      const jsz = { account_details: [{ stream_detail: [one, { consumer_detail: [two] }] }] };
      for (const line of linesOf({ varz: one, jsz, connz: two, routez: { routes: [one] }, healthz: two })) {
        expect(line).toMatch(/^[a-z][A-Za-z\d_]*\{(\w+="([^"\\\n]|\\[\\n"])*",?)+\} -?[\d.]+(e[+-]\d+)?$/);
      }
    }),
  );
});
