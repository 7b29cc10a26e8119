import { describe, expect, test } from 'vitest';
import { translateClientError } from './client-errors.ts';
import { natsError } from './nats-errors.ts';
import { SERVER_ADVICE } from './server-codes.ts';
import { translateServerError } from './server-errors.ts';

const creating = { request: 'create EU', stream: 'EU' };

function refusal(err_code: number, description: string, code = 400) {
  return { code, err_code, description };
}

function named(name: string, message: string, options?: ErrorOptions): Error {
  return Object.assign(new Error(message, options), { name });
}

describe('a server’s refusal', () => {
  test.each([
    [10058, 'stream name already in use with a different configuration', 'stream-exists'],
    [10059, 'stream not found', 'stream-not-found'],
    [10065, 'subjects overlap with an existing stream', 'subject-overlap'],
    [10005, 'no suitable peers for placement', 'no-suitable-peers'],
    [10008, 'JetStream system temporarily unavailable', 'jetstream-unavailable'],
    [10014, 'consumer not found', 'consumer-not-found'],
    [10047, 'insufficient storage resources available', 'resources-exhausted'],
    [10052, 'maximum replicas is 5', 'invalid-config'],
    [10109, 'invalid operation on sealed stream', 'server-refused'],
    [19999, 'something of the future', 'server-refused'],
  ])('translates error %i, "%s", to %s', (serverCode, description, code) => {
    const error = translateServerError(refusal(serverCode, description), creating);

    expect(error).toMatchObject({ code, details: { serverCode } });
    expect(error.toData().cause).toBe(`${description} (${serverCode})`);
    expect(`${error.message} ${error.help}`).not.toMatch(/undefined|null/);
  });

  test.each([
    [10052, 'max age needs to be >= 100ms', 'max_age'],
    [10052, 'maximum replicas is 5', 'num_replicas'],
    [10074, 'replicas > 1 not supported in non-clustered mode', 'num_replicas'],
    [10052, 'subject "a.>" overlaps with "a.b"', 'subjects'],
    [10052, 'invalid stream name', 'name'],
    [10025, 'invalid JSON: json: unknown field "ui_open"', 'ui_open'],
    [10052, 'words of the future', null],
  ])('%i "%s" is about the field %s', (serverCode, description, field) => {
    expect(translateServerError(refusal(serverCode, description), creating).details).toMatchObject({ field });
  });

  test.each([
    [10148, 'consumer already exists', 'consumer-exists', {}],
    [10149, 'consumer does not exist', 'consumer-not-found', {}],
    [10100, 'filtered consumer not unique on workqueue stream', 'invalid-config', { field: 'filter_subject' }],
    [10116, 'max deliver is required to be > length of backoff values', 'invalid-config', { field: 'backoff' }],
    [10012, 'ack policy can not be updated', 'invalid-config', { field: 'ack_policy' }],
    [10034, 'stream mirrors can not contain subjects', 'invalid-config', { field: 'subjects' }],
    [10156, 'stream transform: invalid mapping destination', 'invalid-config', { field: 'subject_transform' }],
    [10162, 'Valid priority group name must match', 'invalid-config', { field: 'priority_groups' }],
    [10052, 'duplicates window can not be larger then max age', 'invalid-config', { field: 'duplicate_window' }],
    [10052, 'stream configuration update can not cancel deny purge', 'invalid-config', { field: 'deny_purge' }],
    [10052, 'message schedules can not be disabled', 'invalid-config', { field: 'allow_msg_schedules' }],
  ])('translates error %i, "%s", to %s with its field and help', (serverCode, description, code, details) => {
    const error = translateServerError(refusal(serverCode, description), { ...creating, consumer: 'c' });

    expect(error).toMatchObject({ code, details });
    expect(error.help.length).toBeGreaterThan(10);
  });

  test.each(Object.keys(SERVER_ADVICE).map(Number))('the help of error %i says what to do next', (serverCode) => {
    const error = translateServerError(refusal(serverCode, 'words'), creating);

    expect(error).toMatchObject({ code: 'server-refused', help: SERVER_ADVICE[serverCode] });
  });

  test.each([
    ['insufficient storage', /^Lower max_bytes/],
    ['peer offline', /^Start the nodes/],
    ['peer offline, insufficient storage', /^Lower max_bytes.*Start the nodes/],
    ["tags not matched ['ssd']", /^Change the placement tags/],
    ['miscellaneous issue', /^Ask for fewer replicas/],
  ])('gives the help for the reason "%s" when no peer is suitable', (reason, help) => {
    const error = translateServerError(refusal(10005, `no suitable peers for placement, ${reason}`), creating);

    expect(error.help).toMatch(help);
  });

  test('names the other stream of an overlap when it is known', () => {
    const error = translateServerError(refusal(10065, 'subjects overlap with an existing stream'), {
      ...creating,
      other: 'ORDERS',
    });

    expect(error.message).toBe('The server refused EU: its subjects overlap with ORDERS (10065).');
  });

  test('reports errors 10005 and 10008 after a stepdown request as a refused stepdown', () => {
    for (const code of [10005, 10008]) {
      const error = translateServerError(refusal(code, 'no suitable peers'), { request: 'stepdown', group: 'Meta' });

      expect(error.code).toBe('stepdown-refused');
    }
  });
});

describe('an error of the client', () => {
  test('reports "jetstream is not enabled" as a missing leader', () => {
    const error = translateClientError(named('JetStreamNotEnabled', 'jetstream is not enabled'), creating);

    expect(error).toMatchObject({ code: 'no-leader', details: { asset: 'EU' } });
    expect(error.toData().cause).toBe('jetstream is not enabled');
  });

  test('reports "no responders" inside a request error as a missing leader', () => {
    const inner = named('NoRespondersError', "no responders: 'x'");

    expect(translateClientError(named('RequestError', 'x', { cause: inner }), creating).code).toBe('no-leader');
  });

  test.each([
    ['TimeoutError', 'server-timeout'],
    ['ClosedConnectionError', 'server-disconnected'],
    ['InvalidNameError', 'invalid-config'],
    ['TypeError', 'unexpected'],
  ])('translates %s to %s', (name, code) => {
    expect(translateClientError(named(name, 'words'), { ...creating, timeoutMs: 2_000 }).code).toBe(code);
  });

  test('translates the server error inside an API error', () => {
    const error = Object.assign(named('StreamNotFoundError', 'stream not found'), {
      apiError: () => refusal(10059, 'stream not found', 404),
    });

    expect(translateClientError(error, creating).code).toBe('stream-not-found');
  });

  test('returns a Jetlab error unchanged', () => {
    const error = natsError('no-server', { request: 'x' });

    expect(translateClientError(error, creating)).toBe(error);
  });
});

test('a request that is cut off by a closing connection counts as a lost connection', () => {
  const error = Object.assign(new Error('connection closed'), { name: 'RequestError' });

  expect(translateClientError(error, { request: 'a message of A' }).code).toBe('server-disconnected');
});
