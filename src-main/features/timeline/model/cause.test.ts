import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { FaultKind } from '#broker/cluster/fault/model/fault.ts';
import { sampleEvent } from '#broker/cluster/lab/model/testing/samples.ts';
import type { EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { causeOf } from './cause.ts';

let nextId = 1;

function event(kind: EventKind, at: number, more: Partial<TimelineEvent> = {}): TimelineEvent {
  const lane = kind.startsWith('node.') && kind !== 'node.crashed' ? 'actions' : 'elections';
  return sampleEvent({ id: nextId++, lane, kind, at, ...more });
}

function elected(at: number, from: string | null, to: string, group = 'stream/ORDERS'): TimelineEvent {
  return event('leader.elected', at, { node: to, group, facts: { from, to } });
}

function gap(at: number, endedAt: number | null, facts: TimelineEvent['facts'] = {}): TimelineEvent {
  return event('publish.gap', at, { lane: 'publish', endedAt, open: endedAt === null, group: 'stream/ORDERS', facts });
}

function on(node: string): Partial<TimelineEvent> {
  return { node };
}

const SHUTDOWN = { advisory: 'server-shutdown' };
const CUT = event('fault.link.cut', 500, { endedAt: 1_000, facts: { nodes: 'n1 n2' } });

describe('an election', () => {
  test('is caused by the end of a cut', () => {
    expect(causeOf(elected(5_700, 'n1', 'n3'), [CUT])).toBe(CUT.id);
  });

  test.each(['node.kill', 'node.stop', 'node.pause', 'node.lameDuck', 'node.restart', 'node.crashed'] as const)(
    'is caused by %s of the previous leader',
    (kind) => {
      const action = event(kind, 1_000, on('n1'));

      expect(causeOf(elected(5_700, 'n1', 'n3'), [action])).toBe(action.id);
    },
  );

  test.each<[string, TimelineEvent[]]>([
    ['a follower was killed', [event('node.kill', 1_000, on('n2'))]],
    ['the kill was too long ago', [event('node.kill', 1_000 - 15_000, on('n1'))]],
    ['the kill came after the election', [event('node.kill', 5_701, on('n1'))]],
    ['the group had another election in between', [event('node.kill', 1_000, on('n1')), elected(3_000, 'n1', 'n1')]],
    ['the action was refused', [event('node.kill', 1_000, { node: 'n1', severity: 'late' })]],
    ['the node was started', [event('node.start', 1_000, on('n1'))]],
    ['the leader shut down after a cut', [CUT, event('advisory', 5_600, { node: 'n1', facts: SHUTDOWN })]],
  ])('has no known cause when %s', (_, earlier) => {
    expect(causeOf(elected(5_700, 'n1', 'n3'), earlier)).toBeNull();
  });

  test('has no known cause when the previous leader is unknown', () => {
    expect(causeOf(elected(5_700, null, 'n3'), [event('node.kill', 1_000, on('n1'))])).toBeNull();
  });

  test('keeps its cause when another group had an election in between', () => {
    const kill = event('node.kill', 1_000, on('n1'));

    expect(causeOf(elected(5_700, 'n1', 'n3'), [kill, elected(3_000, 'n1', 'n2', 'meta')])).toBe(kill.id);
  });

  test('is caused by the latest of several actions on the leader', () => {
    const pause = event('node.pause', 1_000, on('n1'));
    const kill = event('node.kill', 3_000, on('n1'));

    expect(causeOf(elected(5_700, 'n1', 'n3'), [kill, pause])).toBe(kill.id);
  });

  test('is caused by the stepdown of its own group, not of another', () => {
    const own = event('raft.stepDown', 1_000, { group: 'stream/ORDERS' });
    const other = event('raft.stepDown', 1_005, { group: 'meta' });

    expect(causeOf(elected(1_030, 'n1', 'n3'), [own, other])).toBe(own.id);
  });
});

describe('a publish gap', () => {
  const kill = event('node.kill', 1_010, on('n1'));

  test('is caused by the action on the leader that the next election replaced', () => {
    expect(causeOf(gap(1_000, 5_800), [kill, elected(5_700, 'n1', 'n3')])).toBe(kill.id);
  });

  test('has a known cause while it lasts if an earlier election shows the leader', () => {
    expect(causeOf(gap(1_000, null), [elected(200, null, 'n1'), kill])).toBe(kill.id);
  });

  test('is caused by the kill of the node that the client was connected to', () => {
    expect(causeOf(gap(1_000, 2_060, { node: 'n1' }), [kill])).toBe(kill.id);
  });

  test.each<[string, TimelineEvent[]]>([
    ['the leader is unknown', [kill]],
    ['another node was the leader', [elected(200, null, 'n2'), kill]],
    ['the last election was in an earlier run of the lab', [elected(200, null, 'n1'), event('lab.start', 500), kill]],
    ['the next election replaced another leader', [elected(200, null, 'n1'), kill, elected(3_000, 'n2', 'n3')]],
    ['the kill came after the gap', [elected(200, null, 'n1'), event('node.kill', 5_801, on('n1'))]],
    ['the kill was long before the gap', [elected(-9_000, null, 'n1'), event('node.kill', -600, on('n1'))]],
  ])('has no known cause when %s', (_, earlier) => {
    expect(causeOf(gap(1_000, 5_800), earlier)).toBeNull();
  });

  test('is caused by the action closest to its start', () => {
    const second = event('node.kill', 4_000, on('n1'));

    expect(causeOf(gap(1_000, 5_800, { leader: 'n1' }), [second, kill])).toBe(kill.id);
  });
});

describe('lost quorum', () => {
  const lost = event('quorum.lost', 9_000, { group: 'stream/ORDERS', facts: { replicas: 3 } });

  test('is caused by the last action that took a node down', () => {
    const first = event('node.kill', 1_000, on('n1'));
    const second = event('node.pause', 8_000, on('n2'));

    expect(causeOf(lost, [first, second])).toBe(second.id);
  });

  test('of a stream with one replica has a known cause only if its node is known', () => {
    const kill = event('node.kill', 8_000, on('n2'));
    const solo = (facts: TimelineEvent['facts']) => event('quorum.lost', 9_000, { group: 'stream/SOLO', facts });

    expect(causeOf(solo({ replicas: 1 }), [kill])).toBeNull();
    expect(causeOf(solo({ replicas: 1, members: 'n1' }), [kill])).toBeNull();
    expect(causeOf(solo({ replicas: 1, members: 'n2' }), [kill])).toBe(kill.id);
  });

  test('is not caused by a node that was ready again', () => {
    const kill = event('node.kill', 5_000, on('n2'));

    expect(causeOf(lost, [kill, event('node.ready', 7_000, on('n2'))])).toBeNull();
  });
});

describe('a node', () => {
  test('becomes ready because it was started, resumed or restarted, or the lab started', () => {
    for (const kind of ['node.start', 'node.resume', 'node.restart', 'node.starting'] as const) {
      const start = event(kind, 1_000, on('n1'));
      expect(causeOf(event('node.ready', 2_000, on('n1')), [start])).toBe(start.id);
    }
    const lab = event('lab.start', 1_000);
    expect(causeOf(event('node.ready', 2_000, on('n1')), [lab])).toBe(lab.id);
  });

  test('does not become ready because of an older start or the start of another node', () => {
    const ready = event('node.ready', 9_000, on('n1'));

    expect(causeOf(ready, [event('node.start', 1_000, on('n1')), event('node.ready', 2_000, on('n1'))])).toBeNull();
    expect(causeOf(ready, [event('node.start', 1_000, on('n2'))])).toBeNull();
  });

  test('restarts because it crashed, and stops because of lame duck mode', () => {
    const crash = event('node.crashed', 1_000, on('n1'));
    const duck = event('node.lameDuck', 1_000, on('n1'));

    expect(causeOf(event('node.starting', 2_000, on('n1')), [crash])).toBe(crash.id);
    expect(causeOf(event('node.stopped', 2_000, on('n1')), [duck])).toBe(duck.id);
  });
});

test('no cause is later than its effect, and causes form no cycle, in any history', async () => {
  const kinds: EventKind[] = [
    'node.kill',
    'node.stop',
    'node.pause',
    'node.resume',
    'node.start',
    'node.restart',
    'node.lameDuck',
    'node.crashed',
    'node.ready',
    'node.starting',
    'node.stopped',
    'raft.stepDown',
    'lab.start',
    'advisory',
    'fault.split',
    'fault.node.kill',
    'fault.cluster.rolling-restart',
    'fault.leader.step-down',
    'fault.link.cut',
    'leader.elected',
    'leader.elected',
    'publish.gap',
    'publish.gap',
    'quorum.lost',
    'load.run',
  ];
  const node = fc.option(fc.constantFrom('n1', 'n2', 'n3'), { nil: null });
  const history = fc.array(
    fc.record({
      kind: fc.constantFrom(...kinds),
      at: fc.integer({ min: 0, max: 20_000 }),
      lasts: fc.option(fc.integer({ min: 0, max: 9_000 }), { nil: null }),
      node,
      from: node,
      group: fc.option(fc.constantFrom('meta', 'stream/A'), { nil: null }),
    }),
    { maxLength: 25 },
  );
  await fc.assert(
    fc.property(history, (drafts) => {
      const events = drafts.map(({ kind, at, lasts, node: target, from, group }) =>
        event(kind, at, {
          node: target,
          group,
          endedAt: /^publish|^fault/.test(kind) && lasts !== null ? at + lasts : null,
          facts: { from, replicas: 3, leader: kind === 'publish.gap' ? from : null },
        }),
      );
      const byId = new Map(events.map((event) => [event.id, event]));
      const causes = new Map(events.map((event) => [event.id, causeOf(event, events)]));

      for (const effect of events) {
        const cause = byId.get(causes.get(effect.id) ?? -1);
        const latest = effect.kind === 'publish.gap' ? (effect.endedAt ?? Infinity) : effect.at;
        if (cause !== undefined) expect(cause.at).toBeLessThanOrEqual(latest);
        const path = new Set<number>();
        for (let at: number | null = effect.id; at !== null; at = causes.get(at) ?? null) {
          expect(path.has(at)).toBe(false);
          path.add(at);
        }
      }
    }),
    { numRuns: 500 },
  );
});

describe('faults', () => {
  const fault = (kind: FaultKind, at: number, nodes: string, more: Partial<TimelineEvent> = {}) =>
    event(`fault.${kind}`, at, { lane: 'actions', ...more, facts: { nodes, ...more.facts } });
  const clients = { facts: { resolved: 'client-n2' } };

  test.each<[string, TimelineEvent, number]>([
    ['the kill of the leader', fault('node.kill', 1_000, 'n1'), 5_700],
    ['the kill of all nodes', fault('cluster.kill-all', 1_000, 'n1 n2 n3'), 5_700],
    ['a cut link of the leader', fault('link.cut', 1_000, 'n1 n2'), 5_700],
    ['the isolation of the leader', fault('split', 1_000, 'n1 n2 n3'), 5_700],
    ['the repair of a cut link of the leader', fault('link.cut', 1_000, 'n1 n2', { endedAt: 40_000 }), 42_000],
    ['a rolling restart that is still running', fault('cluster.rolling-restart', 1_000, 'n1 n2 n3'), 31_000],
    ['a stepdown', fault('leader.step-down', 1_000, 'n1', { group: 'stream/ORDERS' }), 1_030],
  ])('%s causes an election', (_, cause, at) => {
    expect(causeOf(elected(at, 'n1', 'n3'), [cause])).toBe(cause.id);
  });

  test.each<[string, TimelineEvent, number]>([
    ['a cut link between the two followers', fault('link.cut', 1_000, 'n2 n3'), 5_700],
    ['a slow link of the leader', fault('link.latency', 1_000, 'n1 n2'), 5_700],
    ['a cut client link', fault('link.cut', 1_000, 'n1', clients), 5_700],
    ['a split that began long ago and lasts', fault('split', 1_000, 'n1 n2 n3', { open: true }), 40_000],
    ['a fault without proof', fault('node.kill', 1_000, 'n1', { severity: 'late' }), 5_700],
    ['a rolling restart that ended long ago', fault('cluster.rolling-restart', 0, 'n1', { endedAt: 9_000 }), 31_000],
    ['the stepdown of another group', fault('leader.step-down', 1_000, 'n1', { group: 'meta' }), 1_030],
  ])('%s does not cause an election', (_, earlier, at) => {
    expect(causeOf(elected(at, 'n1', 'n3'), [earlier])).toBeNull();
  });

  test('a repaired split does not cause the election after the next one', () => {
    const cut = fault('split', 1_000, 'n1 n2 n3', { endedAt: 20_000 });

    expect(causeOf(elected(30_000, 'n1', 'n3'), [cut, elected(22_000, 'n2', 'n1')])).toBeNull();
  });

  test('a publish gap is caused only by a cut link to the node that the client uses', () => {
    const cut = fault('link.cut', 1_010, 'n2', clients);

    expect(causeOf(gap(1_000, 2_060, { node: 'n2' }), [cut])).toBe(cut.id);
    expect(causeOf(gap(1_000, 2_060, { node: 'n1', leader: 'n2' }), [cut])).toBeNull();
  });

  test('a publish gap is caused by the isolation of the leader, or by its end', () => {
    const cut = fault('split', 1_010, 'n1 n2 n3', { endedAt: 20_000 });

    expect(causeOf(gap(1_000, 6_000, { leader: 'n1' }), [cut])).toBe(cut.id);
    expect(causeOf(gap(19_500, 24_000, { leader: 'n1' }), [cut])).toBe(cut.id);
    expect(causeOf(gap(9_000, 9_500, { leader: 'n1' }), [cut])).toBeNull();
  });

  test('a lost quorum is caused by a split into single nodes or by the kill of all nodes', () => {
    const lost = (at: number) => event('quorum.lost', at, { group: 'meta', facts: { replicas: 3 } });
    const split = fault('split', 1_000, 'n1 n2 n3');
    const killAll = fault('cluster.kill-all', 1_000, 'n1 n2 n3');
    const back = ['n1', 'n2', 'n3'].map((node) => event('node.ready', 3_000, { node }));

    expect(causeOf(lost(2_000), [split])).toBe(split.id);
    expect(causeOf(lost(2_000), [killAll])).toBe(killAll.id);
    expect(causeOf(lost(4_000), [killAll, ...back])).toBeNull();
  });
});

describe('a change of members', () => {
  const replacing = (nodes: string) =>
    event('member.replace', 1_000, { lane: 'actions', endedAt: 40_000, facts: { nodes, newNode: 'n4' } });

  test('causes an election and a gap at any time while it lasts, and the start of its new node', () => {
    const change = replacing('n1');

    expect(causeOf(elected(30_000, 'n1', 'n2'), [change])).toBe(change.id);
    expect(causeOf(gap(29_800, 30_200, { leader: 'n1' }), [change])).toBe(change.id);
    expect(causeOf(event('node.ready', 2_000, on('n4')), [change])).toBe(change.id);
    expect(causeOf(gap(45_000, 46_000, { leader: 'n1' }), [change])).toBeNull();
  });

  test('of a dead node leaves the election to the kill', () => {
    const kill = event('node.kill', 500, on('n1'));

    expect(causeOf(elected(5_700, 'n1', 'n2'), [kill, replacing('')])).toBe(kill.id);
  });

  test('that balances the leaders causes only the elections of its groups', () => {
    const balance = event('member.balance', 1_000, { endedAt: 2_000, facts: { groups: 'stream/A stream/ORDERS' } });

    expect(causeOf(elected(1_500, 'n1', 'n2'), [balance])).toBe(balance.id);
    expect(causeOf(elected(1_500, 'n1', 'n2', 'stream/B'), [balance])).toBeNull();
  });
});
