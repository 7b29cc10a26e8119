import { expect, test } from 'vitest';
import { NAMED_SHAPES, nodesOf, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { JoinSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { LinkMode, LinkStats } from '#broker/cluster/link/index.ts';
import { portBlock } from '#broker/cluster/ports/model/port-block.ts';
import { describeJoins } from './link-snapshots.ts';

const shape = { ...NAMED_SHAPES.regions, edges: ['shop'] };
const sites = sitesOf(shape);
const block = portBlock(4222, nodesOf(shape), sites);

/**
 * Runs `describeJoins` on made-up reports. `dialled` has an entry for each responding node: the id of the link over
 * which the node reaches another site, or `null` if it reaches none.
 */
function look(dialled: Record<string, string | null>, modes: Record<string, LinkMode> = {}): JoinSnapshot[] {
  const word = (link: string | null) =>
    link === null ? [] : [['far', { rttMs: 2, port: block.links[link] ?? 0 }] as const];
  const stats = Object.keys(block.links).map((id): LinkStats => {
    return { id, mode: modes[id] ?? { at: 'pass' }, connections: 0, dials: 0, refused: 0, bytesUp: 0, bytesDown: 0 };
  });
  const reached = new Map(Object.entries(dialled).map(([node, link]) => [node, new Map(word(link))]));
  return describeJoins({ sites, block, reached, stats, statsBefore: null, before: [], now: 0 });
}

const whole = { n1: 'n1-n5', n2: 'n2-n4', n3: 'n3-n4', n4: 'n4-n1', n5: 'n5-n3', n6: 'n6-n1', n7: 'n7-n2' };

test('sites are connected while every server has its connection', () => {
  const [west, shop] = look(whole);

  expect(west).toMatchObject({ id: 'west-east', kind: 'gateway', route: 'connected', rttMs: 2 });
  expect(west?.connections).toHaveLength(6);
  expect(shop).toMatchObject({ kind: 'leaf', connections: [{ from: 'n7', to: 'n2', rttMs: 2 }] });
});

test('a server without a connection is told apart from one that is down', () => {
  const { n1: _, ...others } = whole;

  expect(look({ ...whole, n1: null })[0]?.route).toBe('half');
  expect(look(others)[0]?.route).toBe('connected');
  expect(look({})[0]?.route).toBe('unknown');
});

test('only a fault of all proxies is one of the whole connection', () => {
  const cut = { at: 'reset' } as const;
  const own = ['n7-n1', 'n7-n2', 'n7-n3'];

  expect(look(whole, { 'n1-n4': cut }).map(({ mode }) => mode)).toEqual(['shape', 'pass']);
  expect(look(whole, Object.fromEntries(own.map((id) => [id, cut])))[1]?.mode).toBe('reset');
});
