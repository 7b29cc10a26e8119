import { describe, expect, test } from 'vitest';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { nodeStory, viewNode } from './node-view.ts';

const now = new Date(2026, 10, 21, 14, 32, 15).getTime();
const since = now - 9_000;
const stopped = (over: Partial<NodeState & { at: 'stopped' }>): NodeState => ({
  at: 'stopped',
  since,
  how: 'stopped',
  by: 'app',
  lastPid: 48213,
  exitCode: null,
  signal: null,
  ...over,
});
const crashed = (retryAt: number | null): NodeState => ({
  at: 'crashed',
  since,
  lastPid: 48213,
  exitCode: 1,
  signal: null,
  crashes: 3,
  retryAt,
  fatal: "Can't start JetStream: could not create storage directory.",
  logTail: [],
});

describe('the node card', () => {
  test('shows when a pause with a time limit ends', () => {
    const paused = { at: 'paused', since: now - 4_000, pid: 1, by: 'app' } as const;

    expect(viewNode(paused, null, now, now + 56_000).detail).toBe('Resumes automatically in 56 s.');
    expect(viewNode(paused, null, now).detail).toBeNull();
  });

  test('shows who killed a node and when', () => {
    const view = viewNode(stopped({ how: 'killed', signal: 'SIGKILL' }), null, now);

    expect(view).toMatchObject({ presence: 'gone', word: 'Down', tone: 'down' });
    expect(view.aside).toEqual({ caption: 'Killed by you', value: '9 s ago' });
  });

  test.each(['app', 'cli', 'assistant', 'supervisor'] as const)('has room to say that %s stopped a node', (by) => {
    const states = [stopped({ how: 'stopped', by }), { at: 'paused', since, pid: 1, by } as const];

    for (const state of states) expect(viewNode(state, null, now).aside.caption).toMatch(/^(?=.* by ).{1,20}$/);
  });

  test('names nobody if it is unknown who killed a node', () => {
    expect(viewNode(stopped({ how: 'killed', by: null }), null, now).aside.caption).toBe('Killed');
  });

  test('shows the uptime of a running node', () => {
    const view = viewNode({ at: 'ready', since, pid: 1 }, now - 1_601_000, now);

    expect(view).toMatchObject({ word: 'Up', tone: 'ok', aside: { caption: 'Uptime', value: '26 min 41 s' } });
  });

  test('shows what a joining node waits for', () => {
    const state: NodeState = { at: 'joining', since, pid: 1, waitingFor: 'contact with a meta leader' };

    expect(viewNode(state, now, now)).toMatchObject({ word: 'Joining', detail: 'contact with a meta leader' });
  });

  test('shows when a crashed node restarts, or that it does not', () => {
    expect(viewNode(crashed(now + 3_200), null, now).detail).toBe('It crashed 3 times. Jetlab restarts it in 4 s.');
    expect(viewNode(crashed(null), null, now).detail).toContain('does not restart it automatically');
  });

  test('marks a pause by the user as a fault, but not an unexplained one', () => {
    expect(viewNode({ at: 'paused', since, pid: 1, by: 'app' }, now, now).tone).toBe('fault');
    expect(viewNode({ at: 'paused', since, pid: 1, by: null }, now, now).tone).toBe('late');
  });
});

describe('the explanation of a node in the inspector', () => {
  test('names the signal, who sent it and what happens next', () => {
    const story = nodeStory({ name: 'n1', state: stopped({ how: 'killed' }) }, now);

    expect(story?.title).toBe('Killed with SIGKILL by you');
    expect(story?.text).toBe('Storage is kept. n1 catches up with its groups when it starts.');
  });

  test('quotes the fatal log line of a crash', () => {
    const story = nodeStory({ name: 'n1', state: crashed(null) }, now);

    expect(story?.title).toBe('Ended unexpectedly, exit code 1');
    expect(story?.text).toContain('could not create storage directory');
  });

  test('is empty for a node that is running or was never started', () => {
    expect(nodeStory({ name: 'n1', state: { at: 'ready', since, pid: 1 } }, now)).toBeNull();
    expect(nodeStory({ name: 'n1', state: stopped({ how: 'never-started' }) }, now)).toBeNull();
  });
});
