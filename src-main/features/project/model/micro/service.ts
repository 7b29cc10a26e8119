import { z } from 'zod';
import { lacksEndpoints } from '#basics/text/unreported.ts';

const Endpoint = z.object({
  name: z.string(),
  subject: z.string(),
  queue: z.string().nullable(),
  requests: z.number(),
  errors: z.number(),
  lastError: z.string().nullable(),
  /** Mean time of an answer; `null` before the first request. */
  averageMs: z.number().nullable(),
  /**
   * The instance has not reported the figures in time, so `requests`, `errors` and `averageMs` say nothing. In a sum,
   * they lack at least one instance.
   */
  hasUnknownFigures: z.literal(true).optional(),
});

/** One running copy of a service, as it describes itself. */
export const ServiceInstance = z.object({
  id: z.string(),
  version: z.string(),
  description: z.string(),
  /** When the instance started, in RFC 3339; `null` if it does not report that. */
  started: z.string().nullable(),
  endpoints: z.array(Endpoint),
  /** The instance has not reported its endpoints, so the empty `endpoints` says nothing. */
  hasUnknownEndpoints: z.literal(true).optional(),
  /** When it answered last, in milliseconds since the epoch. */
  seenAt: z.number(),
  /** The instance no longer answers. */
  isGone: z.boolean(),
});
export type ServiceInstance = z.infer<typeof ServiceInstance>;

/** A service with all its instances, oldest first. */
export const ServiceView = z.object({ name: z.string(), instances: z.array(ServiceInstance) });
export type ServiceView = z.infer<typeof ServiceView>;

/** A difference between one poll and the previous one. `since` and `at` are their times. */
export const ServiceChange = z.object({ since: z.number(), at: z.number(), service: z.string(), text: z.string() });
export type ServiceChange = z.infer<typeof ServiceChange>;

/** The activity of an endpoint's instances between two polls. */
export const EndpointPoint = z.object({
  at: z.number(),
  requests: z.number(),
  errors: z.number(),
  /** The mean time of a response; `null` if there was no request. */
  averageMs: z.number().nullable(),
  /** An instance has not reported its figures in one of the two polls, so its activity is missing. */
  hasUnknownFigures: z.literal(true).optional(),
});
export type EndpointPoint = z.infer<typeof EndpointPoint>;

/** The result of polling the services. Times are milliseconds since the epoch. */
export const FoundServices = z.object({
  /**
   * When the services were last polled successfully. `null` before the first poll. In the topic `service.list`, it is
   * also `null` while the topic has no subscriber.
   */
  lookedAt: z.number().nullable(),
  /**
   * Why the last poll failed; `null` if it succeeded. After a failure, `services` still shows the state at `lookedAt`.
   */
  problem: z.string().nullable(),
  services: z.array(ServiceView),
  /** When Jetlab first polled the services. `changes` lists what has changed since then, newest first. */
  firstAt: z.number().nullable(),
  changes: z.array(ServiceChange),
});
export type FoundServices = z.infer<typeof FoundServices>;

/** Returns the versions of the service's running instances. */
export function versionsOf({ instances }: ServiceView): string[] {
  return [...new Set(instances.filter(({ isGone }) => !isGone).map(({ version }) => version))].toSorted();
}

/**
 * Identifies an endpoint within its service. The name alone is not enough, because endpoints in different groups can
 * have the same name.
 */
export function endpointKey({ name, subject }: { name: string; subject: string }): string {
  return `${name} ${subject}`;
}

/** Returns the figures of each endpoint, summed over the running instances of the service. */
export function totalsOf(service: ServiceView): ServiceInstance['endpoints'] {
  const totals = sumByKey(service.instances.filter(({ isGone }) => !isGone).flatMap(({ endpoints }) => endpoints));
  return lacksEndpoints(service) ? totals.map((total) => ({ ...total, hasUnknownFigures: true })) : totals;
}

/**
 * Sums the figures of endpoints with the same `endpointKey`. One instance can have several, in different queue groups.
 */
export function sumByKey(endpoints: ServiceInstance['endpoints']): ServiceInstance['endpoints'] {
  const all = new Map<string, ServiceInstance['endpoints'][number]>();
  for (const endpoint of endpoints) {
    const known = all.get(endpointKey(endpoint));
    if (known === undefined) {
      all.set(endpointKey(endpoint), endpoint);
      continue;
    }
    const requests = known.requests + endpoint.requests;
    const spent = (known.averageMs ?? 0) * known.requests + (endpoint.averageMs ?? 0) * endpoint.requests;
    all.set(endpointKey(endpoint), {
      ...known,
      requests,
      errors: known.errors + endpoint.errors,
      lastError: endpoint.lastError ?? known.lastError,
      averageMs: requests === 0 ? null : spent / requests,
      ...(endpoint.hasUnknownFigures && { hasUnknownFigures: true }),
    });
  }
  return [...all.values()];
}

/**
 * The maximum number of stopped instances that stay on the list. Without a limit, the list of a service whose instances
 * keep changing would grow forever.
 */
const MAX_GONE = 50;

/**
 * Merges the result of a poll into the known services. An instance that did not answer stays on the list as gone, with
 * the time of its last answer.
 */
export function afterPoll(
  known: readonly ServiceView[],
  found: readonly { name: string; instance: ServiceInstance }[],
): ServiceView[] {
  const all = new Map<string, Map<string, ServiceInstance>>();
  const put = (name: string, instance: ServiceInstance): void => {
    const instances = all.get(name) ?? new Map<string, ServiceInstance>();
    all.set(name, instances.set(instance.id, instance));
  };
  for (const { name, instances } of known) for (const instance of instances) put(name, { ...instance, isGone: true });
  for (const { name, instance } of found) put(name, instance);
  const age = ({ started }: ServiceInstance): string => started ?? '';
  for (const instances of all.values()) {
    const gone = [...instances.values()].filter(({ isGone }) => isGone).toSorted((a, b) => b.seenAt - a.seenAt);
    for (const { id } of gone.slice(MAX_GONE)) instances.delete(id);
  }
  return [...all]
    .map(([name, instances]) => ({
      name,
      instances: [...instances.values()].toSorted((a, b) => age(a).localeCompare(age(b)) || a.id.localeCompare(b.id)),
    }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}
