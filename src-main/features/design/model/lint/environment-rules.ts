import { consumerName, type Design } from '../document.ts';
import { environmentNames, inEnvironment, NAMING_FIELDS, type Configured } from '../environment.ts';
import { checkConfigs } from './config-rules.ts';
import { checkStreams } from './stream-rules.ts';
import type { RuleResult, ViolationTarget } from './violation.ts';

/**
 * Finds environment values that would never be used, and configurations that the server would refuse only in one
 * environment.
 *
 * @param common the lint results for the design without any environment's values, which are not reported again
 */
export function checkEnvironments(design: Design, common: readonly RuleResult[]): RuleResult[] {
  const names = environmentNames(design);
  const unused = (item: Configured, what: string, target: ViolationTarget): RuleResult[] =>
    Object.entries(item.environments ?? {}).flatMap(([name, values]): RuleResult[] => {
      const naming = Object.keys(values).find((field) => NAMING_FIELDS.has(field));
      if (!names.includes(name))
        return [
          {
            rule: 'environment-unused',
            target,
            text: `${what} has values for ${name}, which is not under environments.`,
          },
        ];
      return naming === undefined
        ? []
        : [{ rule: 'environment-unused', target, text: `${what} cannot have another ${naming} in ${name}.` }];
    });
  const known = new Set(common.map((result) => result.text));
  return [
    ...design.streams.flatMap((stream) => unused(stream, stream.name, { is: 'stream', stream: stream.name })),
    ...design.consumers.flatMap((consumer) =>
      unused(consumer, `Consumer ${consumerName(consumer)}`, {
        is: 'consumer',
        stream: consumer.stream,
        consumer: consumerName(consumer),
      }),
    ),
    ...names.flatMap((name) => {
      const own = inEnvironment(design, name);
      // Offer no fixes, because they would change the common values and not those of this environment.
      return [...checkStreams(own), ...checkConfigs(own)].flatMap((result) =>
        known.has(result.text) ? [] : [{ ...result, text: `In ${name}: ${result.text}`, fixes: [] }],
      );
    }),
  ];
}
