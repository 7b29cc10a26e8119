import { expect, test } from 'vitest';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import { viewNode } from './node-view.ts';
import { projectorFigure, projectorLabel } from './projector-view.ts';
import { layoutTopology, wholeFit } from './topology/geometry.ts';

const leader = { node: 'n1', role: 'leader', behind: null, percent: null } as const;
const up: NodeState = { at: 'ready', since: 0, pid: 1 };
const paused: NodeState = { at: 'paused', since: 0, pid: 1, by: 'app' };

test('a node says what is wrong with it before it says its role', () => {
  expect(projectorLabel(viewNode(up, 0, 1), [], leader).word).toBe('Leader');
  expect(projectorLabel(viewNode(up, 0, 1), [], undefined).word).toBe('Up');
  expect(projectorLabel(viewNode(up, 0, 1), [], 'none').word).toBe('No replica');
  expect(projectorLabel(viewNode(paused, 0, 1), [], leader).word).toBe('Paused');
});

test('the figure counts while publishers wait, stays for a moment, and then shows the acks again', () => {
  const load = (endedAt: number | null) =>
    ({
      at: 'running',
      figures: { ackedPerSecond: 99.6 },
      gaps: [{ startedAt: 1_000, endedAt, lengthMs: 5_000 }],
    }) as unknown as LoadStatus;

  expect(projectorFigure(load(null), 3_500)).toEqual({ value: '2.5 s', label: 'without an ack', isDown: true });
  expect(projectorFigure(load(6_000), 7_000)).toMatchObject({ value: '5.0 s', label: 'publishers waited' });
  expect(projectorFigure(load(6_000), 20_000)).toMatchObject({ value: '100', label: 'acks per second' });
});

test.each([1, 2, 3, 4, 5, 6])('a stage of %i nodes for a room is whole at any size', (count) => {
  const nodes = Array.from({ length: count }, (_, at) => `n${at + 1}`);
  for (const size of [
    { width: 440, height: 480 },
    { width: 635, height: 512 },
    { width: 1_840, height: 700 },
  ]) {
    const fit = wholeFit(size, layoutTopology({ width: 0, height: 0 }, nodes, [], true), Infinity);
    const { cards } = layoutTopology({ width: size.width / fit, height: size.height / fit }, nodes, [], true);

    for (const { x, y, width, height } of cards) {
      expect(Math.min(x, y)).toBeGreaterThanOrEqual(0);
      expect((x + width) * fit).toBeLessThanOrEqual(size.width);
      expect((y + height) * fit).toBeLessThanOrEqual(size.height);
    }
  }
});
