import { formatCountOf } from '#basics/text/count.ts';
import { lacksEndpoints } from '#basics/text/unreported.ts';
import {
  endpointKey,
  sumByKey,
  totalsOf,
  versionsOf,
  type EndpointPoint,
  type ServiceInstance,
  type ServiceView,
} from './service.ts';

/**
 * Describes how a service has changed between two polls. Each phrase is meant to follow the service's name, such as
 * "stopped answering".
 *
 * @param before `undefined` if the service is new
 */
export function changesOf(before: ServiceView | undefined, after: ServiceView): string[] {
  const [earlier, present] = [running(before), running(after)];
  if (present.length === 0) return earlier.length === 0 ? [] : ['stopped answering'];
  const versions = versionsOf(after).join(' and ');
  if (before === undefined || earlier.length === 0)
    return [
      `${before ? 'answers again' : 'appeared'}, with ${formatCountOf(present.length, 'instance')} of ${versions}`,
    ];
  const lacking = <T>(all: T[], others: T[]): T[] => all.filter((item) => !others.includes(item));
  const [oldIds, ids] = [earlier.map(({ id }) => id), present.map(({ id }) => id)];
  const [came, went] = [lacking(ids, oldIds).length, lacking(oldIds, ids).length];
  const [oldEnds, ends] = [endpointsOf(before), endpointsOf(after)];
  const oldVersions = versionsOf(before).join(' and ');
  return [
    ...(came > 0 ? [`has ${formatCountOf(came, 'new instance')}`] : []),
    ...(went > 0 ? [`has ${formatCountOf(went, 'instance')} that stopped answering`] : []),
    ...(versions === oldVersions ? [] : [`runs ${versions}, before ${oldVersions}`]),
    ...(lacksEndpoints(before) ? [] : lacking(ends, oldEnds)).map((item) => `has the new endpoint ${item}`),
    ...(lacksEndpoints(after) ? [] : lacking(oldEnds, ends)).map((item) => `no longer has the endpoint ${item}`),
  ];
}

/**
 * The activity of each endpoint between two polls, by its `endpointKey`. Each instance is compared with its own earlier
 * figures, so instances that start or stop do not distort the result. An instance that answered only one of the polls
 * is left out. So is one that has not reported its figures, and the point says so.
 */
export function workOf(before: ServiceView | undefined, after: ServiceView, at: number): Map<string, EndpointPoint> {
  const sums = new Map<string, { requests: number; errors: number; spentMs: number }>();
  const earlier = new Map(running(before).map((item) => [item.id, sumByKey(item.endpoints)]));
  const totals = [...(before ? totalsOf(before) : []), ...totalsOf(after)];
  const unknown = new Set(totals.filter(({ hasUnknownFigures }) => hasUnknownFigures).map(endpointKey));
  for (const key of unknown) sums.set(key, { requests: 0, errors: 0, spentMs: 0 });
  for (const { id, endpoints } of running(after)) {
    for (const now of sumByKey(endpoints)) {
      const then = earlier.get(id)?.find((own) => endpointKey(own) === endpointKey(now));
      // Skip an endpoint without earlier figures, or whose count has fallen because the service has reset its figures.
      if (then === undefined || now.requests < then.requests) continue;
      if (then.hasUnknownFigures || now.hasUnknownFigures) continue;
      const sum = sums.get(endpointKey(now)) ?? { requests: 0, errors: 0, spentMs: 0 };
      sums.set(endpointKey(now), {
        requests: sum.requests + now.requests - then.requests,
        errors: sum.errors + Math.max(0, now.errors - then.errors),
        spentMs: sum.spentMs + Math.max(0, spentMsOf(now) - spentMsOf(then)),
      });
    }
  }
  return new Map(
    [...sums].map(([name, { requests, errors, spentMs }]) => [
      name,
      {
        at,
        requests,
        errors,
        averageMs: requests === 0 ? null : spentMs / requests,
        ...(unknown.has(name) && { hasUnknownFigures: true as const }),
      },
    ]),
  );
}

/** The total processing time of an endpoint. */
export function spentMsOf({ averageMs, requests }: ServiceInstance['endpoints'][number]): number {
  return (averageMs ?? 0) * requests;
}

function running(service: ServiceView | undefined): ServiceInstance[] {
  return service?.instances.filter(({ isGone }) => !isGone) ?? [];
}

function endpointsOf(service: ServiceView): string[] {
  return totalsOf(service).map(({ name, subject }) => `${name} on ${subject}`);
}
