import { formatMean, formatSum, lacksEndpoints, unreportedOf } from '#basics/text/unreported.ts';
import { spentMsOf } from '#features/project/model/micro/between-polls.ts';
import { totalsOf, type ServiceView } from '#features/project/model/micro/service.ts';

/** The sum of a figure over all endpoints of a service. */
export const sum = (service: ServiceView, of: 'requests' | 'errors'): number =>
  totalsOf(service).reduce((total, item) => total + item[of], 0);

/** The mean processing time over all endpoints of a service; `null` before the first request. */
export function meanOf(service: ServiceView): number | null {
  const requests = sum(service, 'requests');
  return requests === 0 ? null : totalsOf(service).reduce((total, item) => total + spentMsOf(item), 0) / requests;
}

/** The figures of a service in the list. What an instance has not reported is never shown as 0. */
export function figuresOf(service: ServiceView) {
  const isIncomplete = unreportedOf(service) !== null || totalsOf(service).length === 0;
  return {
    endpoints: formatSum(totalsOf(service).length, lacksEndpoints(service)),
    requests: formatSum(sum(service, 'requests'), isIncomplete),
    errors: formatSum(sum(service, 'errors'), isIncomplete),
    meanTime: formatMean(meanOf(service), isIncomplete),
  };
}
