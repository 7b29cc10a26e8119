import { consumerName, type PlannedConsumer } from '../document.ts';
import type { RuleResult } from './violation.ts';

const WAITS = ['ack_wait', 'backoff', 'inactive_threshold'];
const MILLISECOND = 1e6;

/** Reports the times of consumers that are so short that they were probably written without their unit. */
export function checkWaitUnits(consumers: readonly PlannedConsumer[]): RuleResult[] {
  return consumers.flatMap((config) => {
    const consumer = consumerName(config);
    const variants = [config, ...Object.values(config.environments ?? {})];
    return WAITS.flatMap((field): RuleResult[] => {
      const times = variants.flatMap((variant) => variant[field]).filter((time) => typeof time === 'number');
      const short = times.find((time) => time > 0 && time < MILLISECOND);
      if (short === undefined) return [];
      const text = `${field} of ${consumer} has ${short} ns, which is less than a millisecond.`;
      return [
        { rule: 'wait-without-unit', target: { is: 'consumer', stream: config.stream, consumer }, text, fixes: [] },
      ];
    });
  });
}
