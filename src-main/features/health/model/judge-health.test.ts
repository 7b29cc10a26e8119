import { expect, test } from 'vitest';
import { Varz } from '#broker/cluster/monitor/model/varz.ts';
import type { ClusterSnapshot } from './cluster-snapshot.ts';
import { judgeHealth } from './judge-health.ts';

const busy = Varz.parse({ cpu: 400, cores: 4, version: '2.15.1', auth_required: true });
const calm = { ...busy, cpu: 10 };

/** Checks one node at several moments, each with the state that the previous check left. */
function looks(...all: { at: number; varz: Varz | null }[]): string[][] {
  let standing: ClusterSnapshot['standing'] = [];
  return all.map(({ at, varz }) => {
    const node = { name: 'n1', varz, jsz: null, isOfLeaders: false, health: null, routes: null, slow: [] };
    const nodes = [{ ...node, leafs: [], gateways: [], process: null }];
    const judged = judgeHealth({ at, nodes, groups: [], account: null, earlier: null, standing });
    standing = judged.standing;
    return judged.report.findings.map(({ code, since }) => `${code} since ${since}`);
  });
}

test('a condition must last before it is a finding, and keeps its beginning', () => {
  expect(looks({ at: 1_000, varz: busy }, { at: 6_000, varz: busy }, { at: 11_000, varz: busy })).toEqual([
    [],
    [],
    ['SERVER_003 since 1000'],
  ]);
});

test('a short peak is no finding', () => {
  expect(looks({ at: 0, varz: busy }, { at: 8_000, varz: calm }, { at: 11_000, varz: busy }).flat()).toEqual([]);
});

test('a missing answer does not end a finding, an answer does, and a long silence too', () => {
  const found = ['SERVER_003 since 0'];
  const begin = [
    { at: 0, varz: busy },
    { at: 10_000, varz: busy },
  ];

  expect(looks(...begin, { at: 12_000, varz: null }, { at: 13_000, varz: busy }).slice(1)).toEqual([
    found,
    found,
    found,
  ]);
  expect(looks(...begin, { at: 12_000, varz: calm }).at(-1)).toEqual([]);
  expect(looks(...begin, { at: 26_000, varz: null }).at(-1)).toEqual([]);
});

test('what the servers did not tell is unknown', () => {
  const node = { name: 'n1', varz: null, jsz: null, isOfLeaders: false, health: null, routes: null, slow: null };
  const nodes = [{ ...node, leafs: null, gateways: null, process: null }];

  const { report } = judgeHealth({ at: 0, nodes, groups: [], account: null, earlier: null, standing: [] });

  expect(report.checks.filter(({ result }) => result !== 'unknown')).toEqual([]);
});
