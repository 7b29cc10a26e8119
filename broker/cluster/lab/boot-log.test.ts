import { expect, test } from 'vitest';
import { BootLog } from './boot-log.ts';
import type { BootStep } from './model/lab.ts';

function recorded() {
  const reported: BootStep[] = [];
  const log = new BootLog(Date.now(), (step) => reported.push(step));
  const latest = () => Object.fromEntries(reported.map((step) => [step.id, step.state]));
  return { reported, log, latest };
}

test('runs the processes step first while the other steps wait', () => {
  const { latest } = recorded();

  expect(latest()).toEqual({ processes: 'running', routes: 'waiting', 'meta-leader': 'waiting', jetstream: 'waiting' });
});

test('starts the next step when a step is done, and keeps the evidence', () => {
  const { log, reported, latest } = recorded();

  log.done('processes', 'n1 n2 n3 answer', null);

  expect(latest()).toMatchObject({ processes: 'done', routes: 'running' });
  expect(reported.find((step) => step.state === 'done')).toMatchObject({ evidence: 'n1 n2 n3 answer' });
});

test('reports the same progress only once', () => {
  const { log, reported } = recorded();
  log.progress('processes', 1, 3, '1 of 3 answer', 'n2');
  const before = reported.length;

  log.progress('processes', 1, 3, '1 of 3 answer', 'n2');

  expect(reported).toHaveLength(before);
});

test('cannot complete a step before the earlier steps', () => {
  const { log } = recorded();

  log.done('jetstream', 'ready', null);

  expect(log.isDone('jetstream')).toBe(false);
});

test('a failure marks the running step as failed and ends the start', () => {
  const { log, latest } = recorded();
  log.done('processes', '', null);

  log.failed('n2 ended', 'n2');

  expect(latest()).toMatchObject({ processes: 'done', routes: 'failed', 'meta-leader': 'waiting' });
  expect(log.isOver).toBe(true);
});
