import { ConsumerConfig, diffConsumerConfig } from '#features/config/model/consumer/index.ts';
import { diffStreamConfig, StreamConfig } from '#features/config/model/stream/index.ts';

type Config = Readonly<Record<string, unknown>>;

/**
 * Returns the fields that differ between two configurations, with their values as JSON. Equal configurations return
 * early, because thousands of them are compared.
 */
export function configChanges(
  kind: 'stream' | 'consumer',
  before: Config,
  now: Config,
): { field: string; from: string | null; to: string | null }[] {
  if (!differs(before, now) && !differs(now, before)) return [];
  const changes = kind === 'stream' ? ofStream(before, now) : ofConsumer(before, now);
  return changes.map(({ field, from, to }) => ({ field, from: jsonOf(from), to: jsonOf(to) }));
}

function differs(a: Config, b: Config): boolean {
  for (const field in a) {
    const [one, other] = [a[field], b[field]];
    if (one !== other && (typeof one !== 'object' || JSON.stringify(one) !== JSON.stringify(other))) return true;
  }
  return false;
}

function ofStream(before: Config, now: Config) {
  const [from, to] = [before, now].map((config) => StreamConfig.safeParse(config));
  return from?.success && to?.success ? diffStreamConfig(from.data, to.data) : [];
}

function ofConsumer(before: Config, now: Config) {
  const [from, to] = [before, now].map((config) => ConsumerConfig.safeParse(config));
  return from?.success && to?.success ? diffConsumerConfig(from.data, to.data) : [];
}

function jsonOf(value: unknown): string | null {
  return value === undefined || value === null ? null : JSON.stringify(value);
}
