import { describe, expect, test } from 'vitest';
import { FREE, type LinkMode } from '../link/index.ts';
import { composeMode, delayOf, rateOf, type LinkEffect } from './link-effects.ts';
import { LinkFaults } from './link-faults.ts';

const cut: LinkEffect = { does: 'cut' };
const hold = (...directions: ('up' | 'down')[]): LinkEffect => ({ does: 'hold', directions });
const latency = (ms: number, ...directions: ('up' | 'down')[]): LinkEffect => {
  return { does: 'latency', directions, ms, jitterMs: 0, seed: 1 };
};
const bandwidth = (bytesPerSecond: number, ...directions: ('up' | 'down')[]): LinkEffect => {
  return { does: 'bandwidth', directions, bytesPerSecond };
};
const slowClose: LinkEffect = { does: 'slow-close', delayMs: 100 };
const late = (ms: number) => ({ latency: { ms, jitterMs: 0, seed: 1 } });

describe('what a link does under its faults', () => {
  test.each<{ when: string; effects: LinkEffect[]; mode: LinkMode }>([
    { when: 'no fault', effects: [], mode: { at: 'pass' } },
    { when: 'a cut and anything else', effects: [latency(5, 'up'), cut, hold('up')], mode: { at: 'reset' } },
    {
      when: 'both directions held by two faults',
      effects: [hold('up'), hold('down')],
      mode: { at: 'hold', direction: 'both' },
    },
    { when: 'one direction held', effects: [hold('down')], mode: { at: 'hold', direction: 'down' } },
    {
      when: 'one direction held and the other delayed',
      effects: [hold('up'), latency(5, 'down')],
      mode: { at: 'shape', up: { ...FREE, held: true }, down: { ...FREE, ...late(5) }, slowCloseMs: 0 },
    },
    {
      when: 'a delay and a limit of two directions',
      effects: [latency(5, 'up'), bandwidth(9, 'down')],
      mode: {
        at: 'shape',
        up: { ...FREE, ...late(5) },
        down: { ...FREE, bandwidth: { bytesPerSecond: 9 } },
        slowCloseMs: 0,
      },
    },
    {
      when: 'two delays of one direction, of which the later one counts',
      effects: [latency(5, 'up', 'down'), latency(7, 'up')],
      mode: { at: 'shape', up: { ...FREE, ...late(7) }, down: { ...FREE, ...late(5) }, slowCloseMs: 0 },
    },
    { when: 'a slow close alone', effects: [slowClose], mode: { at: 'shape', up: FREE, down: FREE, slowCloseMs: 100 } },
  ])('$when', ({ effects, mode }) => {
    expect(composeMode(effects)).toEqual(mode);
  });

  test('calculates the expected round trip and rate from the faults of a link', () => {
    const slice: LinkEffect = { does: 'slice', directions: ['up'], maxBytes: 10, delayMs: 5 };
    const mode = composeMode([latency(30, 'up', 'down'), bandwidth(9_000, 'up'), slice]);

    expect([delayOf(mode, 'up'), delayOf(mode, 'down')]).toEqual([30, 30]);
    expect([rateOf(mode, 'up'), rateOf(mode, 'down')]).toEqual([2_000, null]);
    expect(delayOf({ at: 'reset' }, 'up')).toBe(0);
  });
});

describe('adding and removing faults', () => {
  const linkFaults = () => {
    const modes: [string, LinkMode['at']][] = [];
    const replaced: string[] = [];
    const links = new LinkFaults({
      setMode: async (link, mode) => void modes.push([link, mode.at]),
      onReplaced: (owner) => replaced.push(owner),
    });
    return { links, modes, replaced };
  };

  test('changes the mode of a link only when the combined effect changes', async () => {
    const { links, modes } = linkFaults();
    await links.set(
      'a',
      new Map([
        ['n1-n2', cut],
        ['n3-n1', cut],
      ]),
    );
    await links.set('b', new Map([['n1-n2', cut]]));
    await links.remove('b');
    await links.remove('a');
    await links.remove('a');

    expect(modes).toEqual([
      ['n1-n2', 'reset'],
      ['n3-n1', 'reset'],
      ['n1-n2', 'pass'],
      ['n3-n1', 'pass'],
    ]);
  });

  test.each<{ when: string; earlier: LinkEffect; later: LinkEffect; isReplaced: boolean }>([
    { when: 'a delay in two directions', earlier: latency(5, 'up'), later: latency(9, 'up', 'down'), isReplaced: true },
    { when: 'a delay in one direction', earlier: latency(5, 'up', 'down'), later: latency(9, 'up'), isReplaced: false },
    { when: 'a bandwidth limit', earlier: latency(5, 'up'), later: bandwidth(9, 'up'), isReplaced: false },
    { when: 'a second slow close', earlier: slowClose, later: slowClose, isReplaced: true },
    { when: 'a second cut', earlier: cut, later: cut, isReplaced: false },
    { when: 'a second hold', earlier: hold('up'), later: hold('up'), isReplaced: false },
  ])('$when replaces the earlier fault: $isReplaced', async ({ earlier, later, isReplaced }) => {
    const { links, replaced } = linkFaults();
    await links.set('a', new Map([['n1-n2', earlier]]));
    await links.set('b', new Map([['n1-n2', later]]));

    expect(replaced).toEqual(isReplaced ? ['a'] : []);
    await links.remove('b');
    expect(links.modeOf('n1-n2').at === 'pass').toBe(isReplaced);
  });

  test('a fault of one link does not replace a fault of two links', async () => {
    const { links, replaced } = linkFaults();
    await links.set(
      'a',
      new Map([
        ['n1-n2', latency(5, 'up')],
        ['n3-n1', latency(5, 'up')],
      ]),
    );
    await links.set('b', new Map([['n1-n2', latency(9, 'up')]]));

    expect(replaced).toEqual([]);
  });
});
