import { formatCount, formatCountOf } from './count.ts';
import { formatLength } from './elapsed.ts';

/** The marks of an instance of a NATS service that has not reported everything in time. */
interface ReportingInstance {
  isGone: boolean;
  hasUnknownEndpoints?: true | undefined;
  endpoints: readonly { hasUnknownFigures?: true | undefined }[];
}

export interface ReportingService {
  instances: readonly ReportingInstance[];
}

/** Whether a running instance has not reported its endpoints. */
export function lacksEndpoints({ instances }: ReportingService): boolean {
  return instances.some(({ isGone, hasUnknownEndpoints }) => !isGone && hasUnknownEndpoints);
}

/** Says what a running instance has not reported; `null` if nothing is missing. */
export function unreportedBy({ isGone, hasUnknownEndpoints, endpoints }: ReportingInstance): string | null {
  if (isGone) return null;
  if (hasUnknownEndpoints) return 'endpoints';
  return endpoints.some(({ hasUnknownFigures }) => hasUnknownFigures) ? 'figures' : null;
}

/** Says how many instances have not reported their figures or endpoints; `null` if all have. */
export function unreportedOf(service: ReportingService): string | null {
  const count = service.instances.filter((instance) => unreportedBy(instance) !== null).length;
  if (count === 0) return null;
  return `no ${lacksEndpoints(service) ? 'endpoints' : 'figures'} from ${formatCountOf(count, 'instance')}`;
}

/** Formats a sum. If an instance is missing from it, it is only a lower limit. */
export function formatSum(sum: number, isIncomplete = false): string {
  if (!isIncomplete) return formatCount(sum);
  return sum === 0 ? 'unknown' : `≥ ${formatCount(sum)}`;
}

/** Formats a mean time, which is unknown if an instance is missing from it. */
export function formatMean(ms: number | null, isIncomplete = false): string {
  return isIncomplete ? 'unknown' : formatLength(ms);
}
