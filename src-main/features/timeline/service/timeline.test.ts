import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { KILLED, sampleGroup } from '#broker/cluster/lab/model/testing/samples.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { kindInfo, type EventKind } from '#features/event/model/event-kinds.ts';
import { StoredEventKind } from '#features/event/model/event.ts';
import { causeOf } from '../model/cause.ts';
import { FaultRecorder } from './record-faults.ts';
import { LabRecorder } from './record-lab.ts';
import { Recorder } from './recorder.ts';
import { madeKill } from './testing/made-injection.ts';
import { openTimeline } from './testing/open-timeline.ts';
import type { TimelineStore } from './timeline-store.ts';

let store: TimelineStore;
let recorder: Recorder;
let close: () => void;
let lab: LabRecorder;
let faults: FaultRecorder;
/** How far the recorder's clock is ahead of the real one. */
let later: number;

beforeEach(() => {
  ({ store, recorder, close } = openTimeline());
  later = 0;
  faults = new FaultRecorder(recorder);
  lab = new LabRecorder(recorder, () => Date.now() + later);
});

afterEach(() => close());

const events = () => store.newest(1_000);
const titles = () => events().map((event) => event.title);
const last = (kind: EventKind) => events().findLast((event) => event.kind === kind);

const ready: NodeState = { at: 'ready', since: Date.now(), pid: 11 };
const killed = (since = Date.now()): NodeState => ({ ...KILLED, since, lastPid: 11 });

const group = (over: Partial<RaftGroup> = {}) => sampleGroup({ term: 12, ...over });

const advisory = (over: Partial<Advisory>): Advisory => ({
  id: 'x',
  at: Date.now(),
  kind: 'stream-leader-elected',
  group: 'stream/ORDERS',
  stream: 'ORDERS',
  consumer: null,
  leader: null,
  node: null,
  facts: {},
  ...over,
});

/** Records that the lab is running, and that n1 has led ORDERS for a minute. */
function running(): void {
  lab.onLab('started', 'app', '');
  lab.onLab('ready', null, 'n1, n2, n3 take work.');
  lab.onElected(advisory({ leader: 'n1', at: Date.now() - 60_000 }), group({ leader: null, term: 11 }));
  lab.onGroups([group()]);
}

describe('elections', () => {
  test('shows how long after a kill a leader was elected, its term and its cause', () => {
    running();
    const now = Date.now();
    faults.begun(madeKill('n1'));
    lab.onNodeState('n1', killed(now + 4), ready, 'app');
    const kill = last('node.kill');

    lab.onElected(advisory({ leader: 'n3', at: (kill?.at ?? 0) + 4_712 }), group({ leader: null }));
    expect(last('leader.elected')).toMatchObject({
      title: 'ORDERS → n3',
      text: 'n3 leads ORDERS. Elected 4.7 s after n1 was killed.',
    });
    lab.onGroups([group({ leader: 'n3', term: 13 })]);

    const elected = last('leader.elected');
    expect(elected).toMatchObject({
      lane: 'elections',
      node: 'n3',
      group: 'stream/ORDERS',
      text: 'n3 leads ORDERS, term 13. Elected 4.7 s after n1 was killed.',
      causeId: kill?.id,
      facts: { group: 'ORDERS', leader: 'n3', from: 'n1', to: 'n3', term: 13, previousTerm: 12 },
    });
    expect(elected?.facts['withoutLeaderMs']).toBeCloseTo((elected?.at ?? 0) - (now + 4), -1);
    expect(kill?.facts).toMatchObject({ pid: 11, signal: 'SIGKILL', exitCode: null });
    expect(store.effectsOf(kill?.id ?? 0).map((event) => event.id)).toEqual([elected?.id]);
  });

  test('does not measure the time without a leader from an old crash', () => {
    running();
    lab.onNodeState('n1', killed(Date.now() - 60_000), ready, 'app');
    lab.onElected(advisory({ leader: 'n3', at: Date.now() - 55_000 }), group({ leader: null }));
    expect(last('leader.elected')?.facts['withoutLeaderMs']).toBeCloseTo(5_000, -2);
    lab.onNodeState('n1', ready, killed(), 'app');
    lab.onElected(advisory({ leader: 'n1', at: Date.now() - 30_000 }), group({ leader: 'n3' }));
    lab.onGroups([group({ leader: 'n1', term: 14 })]);

    lab.onElected(advisory({ leader: 'n2' }), group({ leader: 'n1' }));

    expect(last('leader.elected')?.facts).toMatchObject({ from: 'n1', to: 'n2', withoutLeaderMs: null });
  });

  test('adds what Raft messages prove about an election and the publish gap around it', () => {
    running();
    const at = Date.now();
    const gap = { lane: 'publish', title: '5 s', severity: 'down', group: 'stream/ORDERS' } as const;
    recorder.add({
      ...gap,
      kind: 'publish.gap',
      text: 'ORDERS acked no message for 5 s.',
      at: at - 5_000,
      endedAt: at,
    });
    lab.onElected(advisory({ leader: 'n3', at }), group({ leader: null }));
    const sent = { heard: [{ node: 'n1', afterMs: 0 }], term: 2 };
    const log = { index: 9, term: 1 };

    lab.onElectionObserved({
      group: 'stream/ORDERS',
      members: ['n1', 'n2', 'n3'],
      needed: 2,
      down: [],
      logs: [],
      omitted: 0,
      missed: [],
      messages: [
        { kind: 'append', ...sent, from: 'n1', at: at - 4_001, entries: 0, last: log, committed: 9 },
        { kind: 'answer', ...sent, from: 'n2', to: 'n1', at: at - 4_000, term: 7, index: 9, answer: 'refused' },
      ],
      won: { leader: 'n3', term: 8, at: at - 20 },
    });
    lab.onGroups([group({ leader: 'n3', term: 8 })]);

    const why =
      'n2 was in term 7 when it refused the heartbeat of n1 of term 2. So n1 had to step down, and the group elected again.';
    expect(last('leader.elected')?.text).toBe(`n3 leads ORDERS, term 8. ${why}`);
    expect(last('publish.gap')?.text).toBe(`ORDERS acked no message for 5 s. ${why}`);
  });

  test('names no cause of an election if none is known', () => {
    running();

    lab.onElected(advisory({ leader: 'n2' }), group());
    lab.onGroups([group({ leader: 'n2', term: 13 })]);

    expect(last('leader.elected')).toMatchObject({ text: 'n2 leads ORDERS, term 13.', causeId: null });
  });

  test('records an election without an advisory once, after the monitor ports have shown it', () => {
    running();
    const before = events().length;

    lab.onGroups([group({ leader: 'n2', term: 13 })]);
    expect(events()).toHaveLength(before);
    later = 1_500;
    lab.onGroups([group({ leader: 'n2', term: 13 })]);
    lab.onGroups([group({ leader: 'n2', term: 13 })]);

    expect(events()).toHaveLength(before + 1);
    expect(last('leader.elected')).toMatchObject({
      title: 'ORDERS → n2',
      facts: { term: 13, toldBy: 'monitor port of the leader' },
    });
  });

  test.each([0, 1, 2, 3, 4])('records an election once, with its former leader, if %i polls show it first', (polls) => {
    running();
    faults.begun(madeKill('n1'));
    lab.onNodeState('n1', killed(), ready, 'app');
    const before = events().length;
    const poll = (polled: RaftGroup): RaftGroup => {
      later += 1_000;
      lab.onGroups([polled]);
      return polled;
    };

    let shown = poll(group({ leader: null }));
    for (let i = 0; i < polls; i += 1) shown = poll(group({ leader: 'n3', term: 13 }));
    lab.onElected(advisory({ leader: 'n3', at: Date.now() + later }), shown);
    for (let i = 0; i < 3; i += 1) poll(group({ leader: 'n3', term: 13 }));

    expect(events().slice(before)).toMatchObject([
      { kind: 'leader.elected', causeId: last('node.kill')?.id, facts: { from: 'n1', to: 'n3', term: 13 } },
    ]);
  });

  test('records that a leader was elected again', () => {
    running();

    lab.onElected(advisory({ leader: 'n1' }), group());

    expect(last('leader.elected')?.facts).toMatchObject({ from: 'n1', to: 'n1', previousTerm: 12 });
  });

  test('an asset with one replica has no elections', () => {
    running();
    const before = events().length;

    lab.onGroups([group(), group({ id: 'stream/SOLO', label: 'SOLO', replicas: 1, term: null, leader: 'n2' })]);

    expect(events()).toHaveLength(before);
  });
});

describe('quorum', () => {
  const lost = { needed: 2, online: 1, held: false };

  test('records the loss and the return of a quorum once each, with the time between', () => {
    running();
    faults.begun(madeKill('n2'));

    lab.onGroups([group({ quorum: lost })]);
    lab.onGroups([group({ quorum: lost })]);
    lab.onGroups([group()]);

    expect(events().filter((event) => event.kind === 'quorum.lost')).toHaveLength(1);
    expect(last('quorum.lost')).toMatchObject({
      severity: 'down',
      text: 'ORDERS lost its quorum: it needs 2 running servers and has 1. It accepts no writes.',
      causeId: last('node.kill')?.id,
    });
    expect(last('quorum.regained')?.text).toMatch(/^ORDERS has its quorum again after /);
  });

  test('records no lost quorum while the lab starts or stops', () => {
    lab.onLab('started', 'app', '');
    lab.onGroups([group({ quorum: lost })]);
    lab.onGroups([group()]);
    lab.onLab('ready', null, '');
    lab.onGroups([group()]);
    lab.onLab('stopping', 'app', '');
    lab.onGroups([group({ quorum: lost })]);

    expect(events().some((event) => event.kind.startsWith('quorum'))).toBe(false);
  });
});

describe('actions', () => {
  test('records a refused action with the reason', () => {
    running();

    const { refused } = lab.onAction({ kind: 'node.resume', by: 'cli', node: 'n2' });
    refused(new Error('Not on this platform.'));

    expect(last('node.resume')).toMatchObject({
      title: 'Resumption of n2: refused',
      text: 'Resumption of n2 from the command line was refused: Not on this platform.',
      severity: 'late',
      open: false,
    });
  });

  test('records each start and stop of the lab once', () => {
    lab.onAction({ kind: 'lab.start', by: 'app' });
    lab.onLab('started', 'app', '');
    lab.onLab('ready', null, '');
    lab.onAction({ kind: 'lab.stop', by: 'cli' });
    lab.onLab('stopping', 'cli', '');
    lab.onLab('stopped', 'cli', '');

    expect(events().map((event) => [event.kind, event.text])).toEqual([
      ['lab.start', 'The lab was started by you.'],
      ['lab.ready', ''],
      ['lab.stop', 'The lab was stopped from the command line.'],
    ]);
  });
});

test('records a crash with its exit code, its error and whether the node starts again', () => {
  running();
  const crashed: NodeState = {
    at: 'crashed',
    since: 1_000,
    lastPid: 7,
    exitCode: 1,
    signal: null,
    crashes: 2,
    retryAt: 2_000,
    fatal: 'Error listening on port',
    logTail: [],
  };

  lab.onNodeState('n3', crashed, ready, null);
  lab.onNodeState('n3', { ...crashed, retryAt: null, fatal: null, exitCode: null, signal: 'SIGSEGV' }, ready, null);

  expect(
    events()
      .filter((e) => e.kind === 'node.crashed')
      .map((e) => e.text),
  ).toEqual([
    'n3 stopped unexpectedly (exit code 1). Error listening on port. Jetlab starts it again in 1.0 s.',
    'n3 stopped unexpectedly (SIGSEGV). Jetlab does not start it again.',
  ]);
});

test('records repeated advisories as one event with a count', () => {
  running();
  const before = events().length;
  const naked = advisory({ kind: 'max-deliveries', consumer: 'billing', group: 'consumer/ORDERS/billing' });

  for (let i = 0; i < 40; i++) lab.onAdvisory({ ...naked, id: String(i) });
  lab.onAdvisory({ ...naked, id: 'other', consumer: 'audit', group: 'consumer/ORDERS/audit' });
  lab.onLab('stopped', null, '');

  expect(events()).toHaveLength(before + 2);
  expect(titles().slice(-2)).toEqual(['ORDERS / billing max deliveries, 40 times', 'ORDERS / audit max deliveries']);
  expect(events().at(-2)?.facts['count']).toBe(40);
});

test('ends open events of a killed host at the time when it was last known to run', () => {
  const span = recorder.add({
    lane: 'actions',
    kind: 'node.pause',
    title: 'n1 paused',
    text: 'n1 was paused.',
    at: 1_000,
    open: true,
  });

  new Recorder(store, causeOf).endSpansOf(5_000);

  expect(store.get(span.id)).toMatchObject({
    open: false,
    endedAt: 5_000,
    text: 'n1 was paused. Jetlab stopped before this ended. The end shown here is the last time at which Jetlab was running.',
  });
});

test('sends a follower the known events, then each change under the same id', async () => {
  const span = recorder.add({ lane: 'actions', kind: 'node.pause', title: 'n1 paused', text: '', open: true });
  const reported: [number, boolean][] = [];
  const stop = recorder.feed.subscribe((batch) =>
    reported.push(...batch.items.map((e): [number, boolean] => [e.id, e.open])),
  );

  recorder.change(span.id, { open: false, endedAt: 2 });
  await expect
    .poll(() => reported)
    .toEqual([
      [span.id, true],
      [span.id, false],
    ]);
  stop();
});

test.each(['stream.peerRemove', 'toString'])(
  'an event of the unknown kind %s keeps its name, and counts as other',
  (name) => {
    const { id } = recorder.add({ lane: 'actions', kind: StoredEventKind.parse(name), title: 'From later', text: '' });

    const stored = events();

    expect(stored).toMatchObject([{ id, kind: name, title: 'From later', causeId: null }]);
    expect(stored.map(({ kind }) => kindInfo(kind))).toEqual([kindInfo('other')]);
  },
);

describe('moves', () => {
  const on = (node: string) =>
    group({ replicas: 1, leader: node, term: null, members: [{ node, role: 'leader', behind: 0, percent: 100 }] });

  test('a stream that has other nodes is recorded once', () => {
    for (const node of ['n1', 'n1', 'n2', 'n2']) lab.onGroups([on(node)]);

    expect(events().map(({ text }) => text)).toEqual(['ORDERS is now on n2. It was on n1.']);
  });

  test('a stream that was gone from a poll has not moved when its name comes back', () => {
    for (const groups of [[on('n1')], [], [on('n2')]]) lab.onGroups(groups);

    expect(last('replicas.moved')).toBeUndefined();
  });

  test('a new stream with the name of a deleted one has not moved, even if a stale poll shows the old one', () => {
    lab.onGroups([on('n1')]);
    lab.onAdvisory(advisory({ kind: 'stream-created' }));
    lab.onGroups([on('n1')]);
    later = 5_000;
    lab.onGroups([on('n2')]);
    expect(last('replicas.moved')).toBeUndefined();

    lab.onGroups([on('n3')]);

    expect(last('replicas.moved')?.text).toBe('ORDERS is now on n3. It was on n2.');
  });

  test('a stream that an update moves right after its creation has moved', () => {
    lab.onAdvisory(advisory({ kind: 'stream-created' }));
    lab.onGroups([on('n1')]);
    lab.onAdvisory(advisory({ kind: 'stream-updated' }));

    lab.onGroups([on('n2')]);

    expect(last('replicas.moved')?.text).toBe('ORDERS is now on n2. It was on n1.');
  });
});
