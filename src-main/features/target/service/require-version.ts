import { natsError } from '#basics/errors/nats-errors.ts';
import { compareVersions } from '#basics/nats/config-field.ts';
import type { Target } from './target.ts';

/**
 * Refuses a request that the server's version does not support, because an older server would not respond at all.
 *
 * @throws JetlabError `server-too-old`
 */
export function requireVersion({ status }: Target, what: string, since: string): void {
  const version = status.program?.version ?? null;
  if (version !== null && compareVersions(version, since) < 0)
    throw natsError('server-too-old', { what, since, version });
}
