import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import { endpointKey, type ServiceInstance } from '../../model/micro/service.ts';

/** When no further response has arrived for this long, Jetlab assumes that all services have responded. */
const STALL_MS = 300;
/** How long to wait for the first response, and for the response of an instance that is asked by its id. */
const MAX_WAIT_MS = 1_500;
const MAX_SERVICES = 10_000;
const NANOS_PER_MS = 1e6;

const text = z.string().catch('');
const figure = z.number().min(0).catch(0);

/** An answer to INFO or STATS. Any program can answer on these subjects, so only name and id must be valid. */
const Reported = z.object({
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
    .catch([]),
});
type Reported = z.infer<typeof Reported>;

export interface FoundInstance {
  name: string;
  instance: ServiceInstance;
  /** The JSON Schemas that the endpoints report for their requests, as texts. */
  schemas: readonly { name: string; subject: string; text: string }[];
}

/**
 * Requests the info and statistics of all services. Calls none of their endpoints.
 *
 * @param expected the instances that answered the last poll. If one of them does not answer now, it is asked again by
 * its id, because it may only be slow
 */
export async function findServices(
  connection: NatsConnection,
  expected: readonly { name: string; id: string }[] = [],
): Promise<FoundInstance[]> {
  const ask = async (options: { maxMessages: number }, name?: string, id?: string) => {
    const answersTo = (verb: string) => {
      const subject = ['$SRV', verb, name, id].filter(Boolean).join('.');
      return all(
        connection.requestMany(subject, '', { strategy: 'stall', stall: STALL_MS, maxWait: MAX_WAIT_MS, ...options }),
      );
    };
    const [infos, stats] = await Promise.all([answersTo('INFO'), answersTo('STATS')]);
    return { infos, stats };
  };
  const first = await ask({ maxMessages: MAX_SERVICES });
  const isIn = (reported: readonly Reported[], id: string): boolean => reported.some((item) => item.id === id);
  const late = expected.filter(({ id }) => !isIn(first.infos, id) || !isIn(first.stats, id));
  const second = await Promise.all(late.map(({ name, id }) => ask({ maxMessages: 1 }, name, id).catch(() => null)));
  const byId = (of: 'infos' | 'stats') =>
    new Map([first, ...second].flatMap((item) => item?.[of] ?? []).map((item) => [item.id, item]));
  const stats = byId('stats');
  return [...byId('infos').values()].map((info) => ({
    name: info.name,
    instance: instanceOf(info, stats.get(info.id)),
    schemas: info.endpoints.map(({ name, subject, metadata }) => ({ name, subject, text: metadata.request_schema })),
  }));
}

/**
 * Collects all responses; "no responders" gives an empty list. Does not use the discovery client of the NATS services
 * library, because that client stops at the first response that is not JSON.
 */
async function all(answers: Promise<AsyncIterable<Msg>>): Promise<Reported[]> {
  const found: Reported[] = [];
  try {
    for await (const answer of await answers) {
      const { data } = Reported.safeParse(jsonIn(answer));
      if (data) found.push(data);
    }
  } catch (error) {
    if (found.length === 0 && !isNoResponders(error)) throw error;
  }
  return found;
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
  return {
    id: info.id,
    version: info.version,
    description: info.description,
    started: stats?.started || null,
    seenAt: Date.now(),
    isGone: false,
    endpoints: info.endpoints.map(({ name, subject, queue_group: queue }) => {
      const known = take(endpointKey({ name, subject }), queue) ?? take(endpointKey({ name, subject: '' }), queue);
      return {
        name,
        subject,
        queue: queue || null,
        requests: known?.num_requests ?? 0,
        errors: known?.num_errors ?? 0,
        lastError: known?.last_error || null,
        averageMs: known && known.num_requests > 0 ? known.processing_time / known.num_requests / NANOS_PER_MS : null,
      };
    }),
  };
}
