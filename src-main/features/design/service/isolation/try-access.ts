import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import { consumerFilters, consumerName, streamSubjects, type Design } from '../../model/document.ts';
import type { Access, Tried } from '../../model/isolation/access.ts';
import { accountOf } from '../../model/isolation/accounts.ts';
import { receives } from '../../model/isolation/reach.ts';
import { toPattern } from '../../model/tokens.ts';
import { PermissionServer } from './permission-server.ts';

/** The number of test messages. One is not enough, because a mapping can send only a share of them to a subject. */
const MESSAGES = 200;
const ANSWER_MS = 2_000;
const SAMPLE = 'sample';

/**
 * Tries each access on a real server that has the design's permissions: one role publishes or subscribes, while an
 * unrestricted user observes the result.
 *
 * @param program the path of nats-server
 */
export async function tryAccesses(program: string, design: Design, accesses: readonly Access[]): Promise<Tried[]> {
  await using server = await PermissionServer.start(program, design);
  const tried: Tried[] = [];
  for (const access of accesses) tried.push(await tryAccess(server, design, access));
  return tried;
}

async function tryAccess(server: PermissionServer, design: Design, access: Access): Promise<Tried> {
  const roleAccount = (name: string): string =>
    accountOf(design, design.roles.find((role) => role.name === name) ?? {});
  const observer = await server.observe(roleAccount(access.whose));
  const who = await server.connect(access.who);
  const refusal = watchRefusals(who);
  try {
    if (access.via === 'stream') return await readStored(design, access, who, observer, refusal);
    return access.does === 'read'
      ? await read(access, who, observer, refusal)
      : await write(access, who, observer, refusal);
  } finally {
    await Promise.allSettled([who.close(), observer.close()]);
  }
}

async function read(access: Access, who: NatsConnection, observer: NatsConnection, refusal: Refusal): Promise<Tried> {
  const { on, queue } = access;
  let received: string | null = null;
  who.subscribe(on, {
    ...(queue === null ? {} : { queue }),
    callback: (error, message) => {
      if (error === null) received ??= message.subject;
    },
  });
  await settled(who);
  const pattern = toPattern(access.subject);
  const subject = literalOf((access.via === 'subject' ? subjectIntersection(pattern, on) : null) ?? pattern);
  for (let sent = 0; sent < MESSAGES; sent += 1) observer.publish(subject);
  await settled(observer);
  await settled(who);
  if (received !== null) {
    const evidence = `${access.who} subscribed to ${on}, and the server delivered a message on ${String(received)}.`;
    return { isAllowed: true, evidence };
  }
  return {
    isAllowed: false,
    evidence: refusal.text ?? `${access.who} subscribed to ${on}, and received nothing from ${subject}.`,
  };
}

async function write(access: Access, who: NatsConnection, observer: NatsConnection, refusal: Refusal): Promise<Tried> {
  let seen: string | null = null;
  observer.subscribe('>', {
    callback: (error, message) => {
      if (error === null) seen ??= message.subject;
    },
  });
  await settled(observer);
  const subject = literalOf(access.on);
  for (let sent = 0; sent < MESSAGES; sent += 1) who.publish(subject);
  await settled(who);
  await settled(observer);
  if (seen !== null) {
    return {
      isAllowed: true,
      evidence: `${access.who} published on ${subject}, and the message arrived on ${String(seen)}.`,
    };
  }
  return { isAllowed: false, evidence: refusal.text ?? `${access.who} published on ${subject}, and nothing arrived.` };
}

async function readStored(
  design: Design,
  access: Access,
  who: NatsConnection,
  observer: NatsConnection,
  refusal: Refusal,
): Promise<Tried> {
  const stream = design.streams.find((stream) => stream.name === access.stream);
  if (stream === undefined) return { isAllowed: false, evidence: `The design has no stream ${access.stream ?? ''}.` };
  const api = new JetStreamApi(async (subject, body) => {
    const answer = await observer.request(subject, JSON.stringify(body), { timeout: ANSWER_MS });
    const fields = answer.json<Record<string, unknown>>();
    if (fields['error'] !== undefined) throw new Error(`${subject}: ${JSON.stringify(fields['error'])}`);
    return fields;
  });
  const subject = literalOf(toPattern(access.subject));
  const direct = stream['allow_direct'] === true;
  const config = { name: stream.name, subjects: streamSubjects(stream), storage: 'memory', allow_direct: direct };
  await api.createStream(stream.name, config);
  const consumer = design.consumers.find((consumer) => access.on.endsWith(`.${stream.name}.${consumerName(consumer)}`));
  if (consumer !== undefined) {
    const name = consumerName(consumer);
    const filters = consumerFilters(consumer);
    await api.createConsumer(stream.name, name, {
      stream_name: stream.name,
      config: {
        durable_name: name,
        ack_policy: 'explicit',
        ...(filters.length > 0 ? { filter_subjects: filters } : {}),
      },
    });
  }
  await observer.request(subject, SAMPLE, { timeout: ANSWER_MS });
  // The pull waits, because a consumer learns of a message only after the stream has acked it.
  const body = consumer === undefined ? { last_by_subj: subject } : { batch: 1 };
  const answer = await answerTo(who, inboxOf(design, access.who), access.on, body, refusal);
  await api.deleteStream(stream.name);
  const asked = `${access.who} asked ${access.on}`;
  if (answer === null) return { isAllowed: false, evidence: refusal.text ?? `${asked}, and got no answer.` };
  // A pull request and a direct get are answered with the stored message itself. Any other request is answered with
  // JSON that has the message in its `message` field.
  const isMessage = answer.subject === subject || answer.string().includes('"message"') || answer.string() === SAMPLE;
  const got = isMessage ? `a message on ${subject} from ${stream.name}` : 'no message';
  return { isAllowed: isMessage, evidence: `${asked}, and got ${got}.` };
}

/**
 * Sends a request and waits for the reply. It does not use the client's `request`, which matches replies by subject. A
 * message that a consumer delivers keeps its original subject, so `request` would miss it.
 */
async function answerTo(
  who: NatsConnection,
  inbox: string,
  subject: string,
  body: object,
  refusal: Refusal,
): Promise<Msg | null> {
  const answered = Promise.withResolvers<Msg | null>();
  who.subscribe(inbox, { callback: (error, message) => answered.resolve(error === null ? message : null) });
  who.publish(subject, JSON.stringify(body), { reply: inbox });
  await settled(who);
  const timer = setTimeout(() => answered.resolve(null), refusal.text === null ? ANSWER_MS : 0);
  const answer = await answered.promise;
  clearTimeout(timer);
  return answer;
}

/** Waits for two ping round trips, so that everything that the server sent before has arrived. */
async function settled(connection: NatsConnection): Promise<void> {
  await connection.flush();
  await connection.flush();
}

interface Refusal {
  text: string | null;
}

/**
 * Watches a connection for errors, such as a permissions violation. The returned object gets the first error in its
 * `text`.
 */
function watchRefusals(connection: NatsConnection): Refusal {
  const refusal: Refusal = { text: null };
  void (async () => {
    for await (const status of connection.status()) {
      if (status.type === 'error') refusal.text ??= `The server refused it: ${status.error.message}.`;
    }
  })();
  return refusal;
}

function literalOf(pattern: string): string {
  return pattern
    .split('.')
    .map((token) => (token === '*' || token === '>' ? SAMPLE : token))
    .join('.');
}

/** A subject on which the role may receive replies. A client can use any subject as its inbox. */
function inboxOf(design: Design, name: string): string {
  const usual = '_INBOX.try';
  const role = design.roles.find((role) => role.name === name);
  const allowed = (role?.subscribe?.allow ?? []).map((entry) => literalOf(toPattern(entry)));
  return [usual, ...allowed].find((subject) => role && receives(role, subject) !== null) ?? usual;
}
