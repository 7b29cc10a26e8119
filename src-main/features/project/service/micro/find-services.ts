import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import { endpointKey, type ServiceInstance } from '../../model/micro/service.ts';

/** A search that does not wait for late answers ends when no further response has arrived for this long. */
const STALL_MS = 300;
/** How long to wait for the responses of all services, and for that of an instance that is asked by its id. */
const MAX_WAIT_MS = 1_500;
/** How long to wait for INFO or STATS of an instance that has answered the other one. */
const LATE_MS = 3_000;
const NANOS_PER_MS = 1e6;

const text = z.string().catch('');
const figure = z.number().min(0).nullable().catch(null);

/** An answer to INFO or STATS. Any program can answer on these subjects, so only name and id must be valid. */
const Reported = z.object({
  type: text,
  name: z.string(),
  id: z.string(),
  version: text,
  description: text,
  started: text,
  endpoints: z
    .array(
      z.object({
        name: text,
        subject: text,
        queue_group: text,
        last_error: text,
        num_requests: figure,
        num_errors: figure,
        processing_time: figure,
        metadata: z.object({ request_schema: text }).catch({ request_schema: '' }),
      }),
    )
    // Go writes an empty list as `null`.
    .or(z.null().transform(() => []))
    .optional()
    .catch(undefined),
});
type Reported = z.infer<typeof Reported>;

export interface FoundInstance {
  name: string;
  instance: ServiceInstance;
  /** The JSON Schemas that the endpoints report for their requests, as texts. */
  schemas: readonly { name: string; subject: string; text: string }[];
}

const VERBS = ['INFO', 'STATS'] as const;
type Verb = (typeof VERBS)[number];
type Named = Pick<Reported, 'name' | 'id'>;

/** Identifies an instance. Its id alone does not: two services of one process can share it. */
export const instanceKey = ({ name, id }: Named): string => JSON.stringify([name, id]);

interface FindOptions {
  /** The instances that answered the last poll. One that is silent now is asked by its id, because it may be slow. */
  expected?: readonly Named[];
  /** Whether to wait for slow instances, and for the second answer of one that has answered only INFO or STATS. */
  waitsForLate?: boolean;
  /** Called when the first round of answers is over, with a function that returns what is known so far. */
  onFirstRound?: (soFar: () => FoundInstance[]) => void;
}

/** Requests the info and statistics of all services. Calls none of their endpoints. */
export async function findServices(
  connection: NatsConnection,
  { expected = [], waitsForLate = true, onFirstRound }: FindOptions = {},
): Promise<FoundInstance[]> {
  const heard = { INFO: new Map<string, Reported>(), STATS: new Map<string, Reported>() };
  /** The errors of the requests to all services. A login may be allowed only one of the two. */
  const refused = new Map<Verb, unknown>();
  const askAll = async (verb: Verb) => {
    const options = { strategy: waitsForLate ? 'timer' : 'stall', stall: STALL_MS, maxWait: MAX_WAIT_MS } as const;
    for await (const one of reportsIn(connection.requestMany(`$SRV.${verb}`, '', options)))
      heard[verb].set(instanceKey(one), one);
  };
  const askOne = async (verb: Verb, { name, id }: Named, maxWait: number) => {
    for await (const one of reportsIn(connection.requestMany(`$SRV.${verb}.${name}.${id}`, '', { maxWait })))
      if (one.name === name && one.id === id) return void heard[verb].set(instanceKey(one), one);
  };
  const askAgain = async (instance: Named) => {
    const allowed = VERBS.filter((verb) => !refused.has(verb));
    const missing = () => allowed.filter((verb) => !heard[verb].has(instanceKey(instance)));
    const ask = (maxWait: number) => Promise.allSettled(missing().map((verb) => askOne(verb, instance, maxWait)));
    if (missing().length === allowed.length) await ask(MAX_WAIT_MS);
    if (missing().length < allowed.length && waitsForLate) await ask(LATE_MS);
  };
  // STATS also names the endpoints, so it replaces a missing INFO.
  const answered = () => [...new Map([...heard.STATS, ...heard.INFO]).values()];
  const soFar = () =>
    answered().map((info) => ({
      name: info.name,
      instance: instanceOf(info, heard.STATS.get(instanceKey(info))),
      schemas: (info.endpoints ?? []).map(({ name, subject, metadata }) => ({
        name,
        subject,
        text: metadata.request_schema,
      })),
    }));

  await Promise.all(VERBS.map((verb) => askAll(verb).catch((error: unknown) => refused.set(verb, error))));
  if (refused.size === VERBS.length) throw refused.get('INFO');
  onFirstRound?.(soFar);
  const instances = new Map([...expected, ...answered()].map((one) => [instanceKey(one), one]));
  await Promise.all([...instances.values()].map(askAgain));
  return soFar();
}

/**
 * Yields the valid responses; "no responders" gives none. Does not use the discovery client of the NATS services
 * library, because that client stops at the first response that is not JSON.
 */
async function* reportsIn(answers: Promise<AsyncIterable<Msg>>): AsyncGenerator<Reported> {
  let hasAny = false;
  try {
    for await (const answer of await answers) {
      const { data } = Reported.safeParse(jsonIn(answer));
      if (!data || !isOfService(data)) continue;
      hasAny = true;
      yield data;
    }
  } catch (error) {
    if (!hasAny && !isNoResponders(error)) throw error;
  }
}

/** Whether an answer has more of the services protocol than a name and an id, which any record can have. */
function isOfService({ type, version, endpoints }: Reported): boolean {
  return type.startsWith('io.nats.micro.') || endpoints !== undefined || /^\d+\.\d+\.\d+/.test(version);
}

function jsonIn(answer: Msg): unknown {
  try {
    return answer.json();
  } catch {
    return null;
  }
}

function isNoResponders(error: unknown): boolean {
  return error instanceof Error && /no responders|503/i.test(`${error.name} ${error.message}`);
}

function instanceOf(info: Reported, stats: Reported | undefined): ServiceInstance {
  // Several endpoints can have the same name and subject. So `take` removes the statistics entry that it returns, and
  // no entry is used for two endpoints.
  const figures = Map.groupBy(stats?.endpoints ?? [], endpointKey);
  const take = (key: string, queue: string) => {
    const left = figures.get(key) ?? [];
    const at = left.findIndex((own) => own.queue_group === queue);
    return left.splice(Math.max(0, at), 1)[0];
  };
  const endpoints = info.endpoints ?? stats?.endpoints;
  return {
    id: info.id,
    version: info.version,
    description: info.description,
    started: stats?.started || null,
    seenAt: Date.now(),
    isGone: false,
    ...(endpoints === undefined && { hasUnknownEndpoints: true }),
    endpoints: (endpoints ?? []).map(({ name, subject, queue_group: queue }) => {
      const known = take(endpointKey({ name, subject }), queue) ?? take(endpointKey({ name, subject: '' }), queue);
      const { num_requests: requests = null, num_errors: errors = null, processing_time: nanos = null } = known ?? {};
      return {
        name,
        subject,
        queue: queue || null,
        requests: requests ?? 0,
        errors: errors ?? 0,
        lastError: known?.last_error || null,
        averageMs: requests && nanos !== null ? nanos / requests / NANOS_PER_MS : null,
        ...([requests, errors, nanos].includes(null) && { hasUnknownFigures: true as const }),
      };
    }),
  };
}
