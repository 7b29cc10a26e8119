import { valueOf, type Lab } from '#cli/lab.ts';
import type { FieldChange } from '#features/config/model/config-diff.ts';
import type { ConfigProblem } from '#features/config/model/config-problem.ts';
import { plainValues } from '../../model/plain-config.ts';
import type { Call } from '../call.ts';

/**
 * Describes what applying a stream, consumer or bucket configuration would do. The tool `check_config` only reports the
 * plan; `configure` also applies it.
 */
export interface Plan {
  /** `STREAM` or `STREAM/CONSUMER`. */
  name: string;
  isNew: boolean;
  /** Whether this session created everything that the plan can harm. */
  isOwn: boolean;
  /** Sentences about data that the plan deletes, and changes that cannot be undone. */
  harm: string[];
  /**
   * Returns the tool's result for the plan, before or after the plan is applied. The result suggests only fixes that
   * the server would accept at that `moment`.
   */
  review(moment: 'planned' | 'applied'): object;
  /** Applies the plan. Resolves with the creation time of the asset, by the server's clock. */
  apply: () => Promise<string>;
}

type Fields = Parameters<typeof plainValues>[1];

export const BUCKET_FIELDS: Fields = [
  { name: 'ttl', unit: 'nanos' },
  { name: 'maxBytes', unit: 'bytes' },
];

/**
 * Returns a function that tests whether the server would accept a suggested fix (a patch) to `config`. The fix must
 * change no immutable field, and cause no new error.
 *
 * @param stored the server's configuration when the fix is tried; `undefined` if there is none yet
 */
export function acceptsFix<Config extends object>(
  config: Config,
  stored: Config | undefined,
  rules: {
    check(config: Config, stored: Config | undefined): readonly ConfigProblem<string, object>[];
    diff(before: Config, after: Config): readonly FieldChange<string>[];
  },
): (patch: object) => boolean {
  const refusalsOf = (config: Config): string[] => [
    ...rules.check(config, stored).flatMap(({ severity, text }) => (severity === 'error' ? [text] : [])),
    ...(stored === undefined ? [] : rules.diff(stored, config).flatMap(({ refused }) => refused ?? [])),
  ];
  const known = refusalsOf(config);
  return (patch) => refusalsOf({ ...config, ...patch }).every((text) => known.includes(text));
}

/** Returns the number of servers in the target, and their nats-server version. */
export async function serversOf(lab: Lab, { session }: Call): Promise<{ servers: number; version: string | null }> {
  const { version } = await lab.host.call('publish.place', { bytes: 0 });
  const reported = { version: version && `${version.join('.')}.0` };
  // The size of a remote cluster can be unknown, so assume five servers, which is enough for any number of replicas.
  if (session.cli.context !== null) return { ...reported, servers: 5 };
  const { nodes, program } = await valueOf(lab, 'lab.snapshot', null);
  return { servers: nodes.length, version: program?.version ?? reported.version };
}

/**
 * Builds a tool's report on a configuration from its problems and changes. Durations are written as text, such as
 * "30s".
 *
 * @param accepts tests whether the server would accept the configuration with a suggested fix applied
 */
export function reviewOf(
  problems: readonly ConfigProblem<string, object>[],
  changes: readonly FieldChange<string>[] | null,
  fields: Fields,
  accepts: (patch: object) => boolean = () => true,
) {
  const plain = (field: string, value: unknown) => plainValues({ [field]: value ?? null }, fields)[field];
  const of = (severity: string) =>
    problems
      .filter((problem) => problem.severity === severity)
      .map(({ field, text, ways = [] }) => {
        const fixes = ways.filter(({ patch }) => Object.keys(patch).length > 0 && accepts(patch));
        return {
          field,
          text,
          fixes: fixes.length > 0 ? fixes.map(({ patch }) => plainValues(patch as never, fields)) : undefined,
        };
      });
  return {
    refused: [
      ...of('error'),
      ...(changes ?? []).flatMap(({ field, refused: text }) => (text === undefined ? [] : { field, text })),
    ],
    changes: changes?.map(({ field, from, to, moves, note }) => ({
      field,
      old: plain(field, from),
      new: plain(field, to),
      effect: moves ?? note,
    })),
    advice: of('advice'),
  };
}
