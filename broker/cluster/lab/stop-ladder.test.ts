import { expect, test } from 'vitest';
import { escalate, stopAttemptsFor, STOP_LADDER, type StopAttempt } from './stop-ladder.ts';

const quick: StopAttempt[] = [
  { step: 'term', patienceMs: 20 },
  { step: 'interrupt', patienceMs: 20 },
  { step: 'kill', patienceMs: 20 },
];

/** Fakes a process that exits when it is sent the signal `wanted`. With `null` it never exits. */
function heeds(wanted: string | null) {
  const gone = Promise.withResolvers<void>();
  const sent: string[] = [];
  const send = async (step: string) => {
    sent.push(step);
    if (step === wanted) gone.resolve();
  };
  return { gone: gone.promise, sent, send };
}

test('sends no further signal after the one that worked', async () => {
  const server = heeds('term');

  expect(await escalate(quick, server.gone, server.send)).toBe('term');
  expect(server.sent).toEqual(['term']);
});

test('a process that ignores SIGTERM and SIGINT is killed', async () => {
  const server = heeds('kill');

  expect(await escalate(quick, server.gone, server.send)).toBe('kill');
  expect(server.sent).toEqual(['term', 'interrupt', 'kill']);
});

test('returns null when the process survives every step', async () => {
  const server = heeds(null);

  expect(await escalate(quick, server.gone, server.send)).toBeNull();
});

test('skips SIGTERM in lame duck mode, because the server would ignore it', () => {
  const lameDuck = stopAttemptsFor({ at: 'lame-duck', since: 0, pid: 1, by: null });
  const ready = stopAttemptsFor({ at: 'ready', since: 0, pid: 1 });

  expect(lameDuck.map((attempt) => attempt.step)).toEqual(['interrupt', 'kill']);
  expect(ready).toEqual(STOP_LADDER);
});
