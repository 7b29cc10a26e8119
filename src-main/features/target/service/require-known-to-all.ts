import { natsError } from '#basics/errors/nats-errors.ts';
import { compareVersions } from '#basics/nats/config-field.ts';
import type { TargetPoller } from './target.ts';

/**
 * Refuses a configuration with options that only some servers of the cluster know. An old server would store the stream
 * without these options. After that server is upgraded, it would fail to start, because its data would differ from that
 * of the others.
 *
 * @param check finds the options that a server of this version does not know
 * @throws JetlabError `invalid-config`
 */
export function requireKnownToAll(
  { answers }: Pick<TargetPoller, 'answers'>,
  check: (context: { version: string }) => readonly { text: string }[],
): void {
  const versions = answers.flatMap(({ varz }) => varz?.version ?? []).toSorted(compareVersions);
  const [version] = versions;
  if (version === undefined || version === versions.at(-1)) return;
  const [problem] = check({ version });
  if (problem === undefined) return;
  const advice = 'The servers have different versions. Upgrade every node first. Nothing was created or changed.';
  throw natsError('invalid-config', { field: null, reason: problem.text.replace(/\.$/, ''), advice });
}
