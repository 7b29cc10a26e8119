import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { Varz } from '#broker/cluster/monitor/model/varz.ts';
import type { ClusterSnapshot } from './cluster-snapshot.ts';
import { judgeHealth } from './judge-health.ts';

type Server = { name: string; cluster?: string; domain?: string; leader?: string; routes: string[] };

/** Runs the health checks twice, 11 s apart, and returns the codes of the findings about routes and the meta leader. */
function found(servers: readonly Server[]): string[] {
  const nodes = servers.map(({ name, cluster, domain, leader, routes }) => ({
    name,
    routes,
    isOfLeaders: false,
    health: null,
    slow: null,
    leafs: null,
    gateways: null,
    process: null,
    varz: Varz.parse({ server_name: name, cluster: cluster === undefined ? {} : { name: cluster } }),
    jsz: Jsz.parse({ config: { domain }, ...(leader !== undefined && { meta_cluster: { name: cluster, leader } }) }),
  }));
  const picture: ClusterSnapshot = { at: 0, nodes, groups: [], account: null, earlier: null, standing: [] };
  const { standing } = judgeHealth(picture);
  const codes = judgeHealth({ ...picture, at: 11_000, standing }).report.findings.map(({ code }) => code);
  return codes.filter((code) => code === 'JETLAB_ROUTES' || code === 'META_002');
}

const HUB: Server[] = [
  { name: 'a1', cluster: 'east', leader: 'a1', routes: ['a2'] },
  { name: 'a2', cluster: 'east', leader: 'a1', routes: ['a1'] },
];

test('servers behind a leaf node or a gateway need no route, and a domain has its own meta leader', () => {
  expect(
    found([
      ...HUB,
      { name: 'b1', cluster: 'west', leader: 'a1', routes: [] },
      { name: 'shelf', domain: 'shelf', routes: [] },
      { name: 'c1', cluster: 'store', domain: 'store', leader: 'c1', routes: [] },
    ]),
  ).toEqual([]);
});

test('within a cluster, a missing route and another meta leader are findings', () => {
  const [first, second] = HUB.map((server) => ({ ...server, routes: [], leader: server.name }));
  expect(found([first!, second!])).toEqual(['JETLAB_ROUTES', 'JETLAB_ROUTES', 'META_002']);
});
