import { isUtf8 } from 'node:buffer';
import { setTimeout as delay } from 'node:timers/promises';
import { Svcm } from '@nats-io/services';
import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { commandError } from '#basics/errors/command-errors.ts';
import { TurnQueue } from '#basics/node/wait/turns.ts';
import { headersOf } from '#features/message/service/publish/outgoing.ts';
import { watchDenials, type Denials } from '#features/message/service/publish/watch-denials.ts';
import {
  chooseAnswer,
  filledVariables,
  skipsFields,
  variablesOf,
  withFilledCondition,
  type AskedMock,
} from '../../model/mock/choose-answer.ts';
import type { MockAnswer, MockFile } from '../../model/mock/mock-file.ts';
import type { MockCall } from '../../model/mock/mock.ts';
import { FALLBACK_HEADER, MOCK_HEADER } from '../../model/mock/who-answered.ts';
import { ANY, Filler } from '../../model/request/fill-in.ts';
import { hasParts, jsonOr } from '../../model/request/json-value.ts';
import type { SecretMask } from '../request/mask-secrets.ts';

const SHOWN_CHARACTERS = 500;
const NO_JSON = ' (the body is no JSON, and when.body compares the fields of JSON only, not those of Protobuf)';

type NamedMock = MockFile & { name: string };

/** A mock that is subscribed. */
export interface AnsweringMock {
  /** The id of its service instance, if it is a service. */
  serviceId?: string;
  /** Answers further requests by another file, which must have the same subject, queue and service. */
  replace(file: NamedMock): void;
  /** Takes no further requests. */
  stop(): Promise<unknown>;
  /** Resolves when the requests that it has taken are answered. */
  answered(): Promise<unknown>;
}

/**
 * Answers requests as the mock's file describes, until it is stopped.
 *
 * @param mask hides secrets in what the mock reports. The mock's replies are not masked
 * @throws JetlabError `not-allowed` if the login is not permitted to subscribe
 */
export async function runMock(
  connection: NatsConnection,
  file: NamedMock,
  mask: SecretMask,
  onCall: (call: MockCall) => void,
): Promise<AnsweringMock> {
  let script = scriptOf(file);
  const replace = (next: NamedMock): void => void (script = scriptOf(next));
  const { subject, queue, service } = file;
  const done = { requests: 0, nanos: 0, errors: 0, lastError: '' };
  const denials = watchDenials(connection);
  const open = new Set<Promise<void>>();
  const answered = () => Promise.all(open);
  const handle = (message: Msg): void => {
    const startedAt = performance.now();
    const body = new TextDecoder().decode(message.data);
    const call = { at: Date.now(), subject: mask.text(message.subject), body: mask.beginning(body, SHOWN_CHARACTERS) };
    const answering = answer(script, message, body)
      .catch((error: unknown): Answered => ({
        did: `could not answer: ${error instanceof Error ? error.message : String(error)}`,
      }))
      .then(async ({ did, error }) => {
        done.requests += 1;
        done.nanos += Math.round((performance.now() - startedAt) * 1e6);
        if (error !== undefined) [done.errors, done.lastError] = [done.errors + 1, mask.text(error)];
        onCall({ ...call, did: mask.text(await confirmed(connection, denials, did, message.reply)) });
      })
      .finally(() => open.delete(answering));
    open.add(answering);
  };
  if (service === undefined) {
    const observed = connection.subscribe(subject, {
      ...(queue !== undefined && { queue }),
      callback: (error, message) => {
        if (error === null) handle(message);
      },
    });
    await requireSubscribed(connection, denials, subject);
    return { stop: () => observed.drain(), answered, replace };
  }
  const running = await new Svcm(connection).add({ ...service, ...(queue !== undefined && { queue }) });
  // Replace the statistics of the NATS services library with the mock's own. The library measures only until the
  // handler returns, so it would miss the mock's delays and error replies.
  const measured = running.stats.bind(running);
  running.stats = async () => {
    const stats = await measured();
    const { requests, nanos, errors, lastError } = done;
    const figures = {
      num_requests: requests,
      num_errors: errors,
      last_error: lastError,
      processing_time: nanos,
      average_processing_time: Math.round(nanos / (requests || 1)),
    };
    return { ...stats, endpoints: (stats.endpoints ?? []).map((endpoint) => ({ ...endpoint, ...figures })) };
  };
  running.addEndpoint(subject.split('.').findLast((token) => /^[\w-]+$/.test(token)) ?? 'mock', {
    subject,
    handler: (error, message) => {
      if (error === null) handle(message);
    },
  });
  await requireSubscribed(connection, denials, subject);
  return { stop: () => running.stop(), answered, replace, serviceId: running.info().id };
}

/** A mock's file with its variables filled in, and how many times each answer was used. */
interface Script {
  file: NamedMock;
  used: number[];
}

function scriptOf(file: NamedMock): Script {
  const sources = { index: 0, now: Date.now(), random: Math.random };
  const { variables } = filledVariables(file.variables, sources);
  const conditions = new Filler({ ...variables, any: ANY }, sources);
  const answers = file.answers.map((one) => withFilledCondition(one, conditions));
  return { file: { ...file, variables, answers }, used: answers.map(() => 0) };
}

/** Waits until the server has the mock's subscriptions. @throws JetlabError `not-allowed` if it denies one */
async function requireSubscribed(connection: NatsConnection, denials: Denials, subject: string): Promise<void> {
  await connection.flush();
  // The NATS services library stops the whole service if one of its own subscriptions is denied.
  const denied = (await denials.subscriptions()).find((one) => one === subject || one.startsWith('$SRV.'));
  if (denied === undefined) return;
  throw commandError('not-allowed', {
    reason: `The mock cannot answer on ${subject}, because its login may not subscribe to ${denied}`,
    wayOut: 'Allow that in the permissions of the user, or use another login.',
  });
}

/** Returns `did` if the server has not denied the reply, and otherwise what happened instead. */
async function confirmed(connection: NatsConnection, denials: Denials, did: string, reply = ''): Promise<string> {
  if (connection.isClosed()) return 'could not answer: the mock was stopped first';
  try {
    await connection.flush();
  } catch {
    return `${did} (unconfirmed: the connection was lost)`;
  }
  return (await denials.takePublish(reply)) === null ? did : `could not answer: its login may not publish to ${reply}`;
}

/** What the mock did with a request, and the error that it replied with, if any. */
interface Answered {
  did: string;
  error?: string;
}

/**
 * Spreads the answers of all mocks over event loop turns, because a burst of requests for large generated answers would
 * otherwise block the host.
 */
const responses = new TurnQueue();

/** Sends the mock's answer to one request. */
async function answer(script: Script, message: Msg, body: string): Promise<Answered> {
  // Return before choosing an answer, so that a message without a reply subject does not count towards an answer's
  // `times` limit.
  if (!message.reply) return { did: 'nobody asked for an answer' };
  const headers = Object.fromEntries(message.headers ?? []);
  const asked: AskedMock = { subject: message.subject, headers, text: body, body: jsonOr(body) };
  const { file } = script;
  const { chosen, how, filler } = await responses.run(() => takeAnswer(script, asked, message));
  const hint = skipsFields(file.answers, asked, chosen) ? NO_JSON : '';
  if (how === undefined) {
    send(message, '', fallbackHeaders(`no answer of the mock fits this request${hint}`), file.name);
    return { did: `no answer fits${hint}`, error: '400 no answer fits' };
  }
  if (how.silent) return { did: `silent${hint}` };
  const waits = how.delay + Math.random() * how.jitter;
  // A pending answer must not keep the host alive after the lab has stopped.
  if (waits > 0) await delay(waits, undefined, { ref: false });
  const answered = await responses.run(() => respond(message, how, filler, file.name));
  return { ...answered, did: answered.did + hint };
}

/** Chooses the answer to a request, and counts it as used. */
function takeAnswer({ file, used }: Script, asked: AskedMock, message: Msg) {
  const chosen = chooseAnswer(file.answers, asked, used);
  const how = file.answers[chosen];
  const index = used[chosen] ?? 0;
  const filler = new Filler(
    { ...file.variables, ...variablesOf(asked, how) },
    { index, now: Date.now(), random: Math.random },
    new Map(hasParts(asked.body) ? [['request', asked.text]] : []),
  );
  // A request that the answer cannot be filled in for must not use up `times`. That must be known before the delay,
  // because the next request may come during it.
  const isRefused = how?.times !== undefined && !how.silent && replyOf(message, how, filler).problem !== undefined;
  if (how !== undefined && !isRefused) used[chosen] = index + 1;
  return { chosen, how, filler };
}

function replyOf(message: Msg, { body, headers, error }: MockAnswer, filler: Filler) {
  const pairs = Object.entries(headers).flatMap(([header, values]) =>
    [values].flat().map((value): Pair => [filler.text(header), filler.text(value)]),
  );
  const isEcho = body === '{{request}}';
  const payload = isEcho ? message.data : body === undefined ? '' : filler.body(body);
  const refusal = error === undefined ? [] : errorHeaders(error.code, filler.text(error.description));
  // Decoding has put U+FFFD in place of each byte that is no UTF-8.
  const needsText =
    JSON.stringify([isEcho ? '' : payload, pairs, refusal]).includes('\ufffd') &&
    /\{\{\s*request\b/.test(JSON.stringify([body, headers, error]));
  const problem = needsText && !isUtf8(message.data) ? 'The payload of the request is no text.' : filler.problems[0];
  return { pairs, payload, refusal, problem };
}

function respond(message: Msg, how: MockAnswer, filler: Filler, name: string): Answered {
  const { error } = how;
  const { pairs, payload, refusal, problem } = replyOf(message, how, filler);
  if (problem !== undefined) {
    send(message, '', fallbackHeaders(`the mock cannot fill in its answer. ${problem}`), name);
    return { did: `refused with 400. ${problem}`, error: `400 ${problem}` };
  }
  send(message, payload, [...pairs, ...refusal], name);
  const hasBreak = pairs.some(([, value]) => /[\r\n]/.test(value));
  if (error === undefined)
    return { did: hasBreak ? 'answered, with a space for each line break in a header' : 'answered' };
  return { did: `refused with ${error.code}`, error: refusal.map(([, value]) => value).join(' ') };
}

type Pair = [name: string, value: string];

function send(message: Msg, body: string | Uint8Array, pairs: readonly Pair[], name: string): void {
  // Replace line breaks in header values. A header must not contain any, but a field from the request can insert them.
  const headers = [...pairs, [MOCK_HEADER, name] as const].map(([header, value]): Pair => [
    header,
    value.replaceAll(/[\r\n]+/g, ' '),
  ]);
  message.respond(body, { headers: headersOf(headers) });
}

function fallbackHeaders(description: string): Pair[] {
  return [...errorHeaders('400', description), [FALLBACK_HEADER, 'true']];
}

/** Returns the headers with which a NATS service marks a reply as an error. */
function errorHeaders(code: string, description: string): Pair[] {
  return [
    ['Nats-Service-Error-Code', code],
    ['Nats-Service-Error', description],
  ];
}
