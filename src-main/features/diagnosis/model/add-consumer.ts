import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { hasWildcard } from '#basics/subject/subject.ts';
import type { Remedy } from './finding.ts';
import { advice, command, duration } from './format.ts';

/** The maximum length of a proposed name. It leaves room for a numeric suffix within the server's 255 characters. */
const MAX_NAME_LENGTH = 200;

interface ConsumersOfStream {
  config: StreamConfig;
  /** The number of consumers that the server reports. */
  count: number;
  names: readonly string[];
}

/**
 * Returns the remedy that creates a consumer for `subjects`, under an unused name. If the stream has reached
 * `max_consumers`, the remedy is advice without a command.
 */
export function addConsumer(
  { config, count, names }: ConsumersOfStream,
  text: string,
  { name, subjects }: { name: string; subjects: readonly string[] },
): Remedy {
  const { max_consumers: most = -1 } = config;
  if (most > 0 && count >= most)
    return advice(`${text}. That needs a higher max_consumers: ${config.name} has reached its limit of ${most}`);
  const literal = subjects.find(hasWildcard);
  if (literal !== undefined)
    return advice(
      `${text}. A client has published to ${literal} literally, and as a filter that takes other subjects too`,
    );
  const stem = name.replaceAll(/\W+/g, '_').slice(0, MAX_NAME_LENGTH);
  let free = stem;
  for (let number = 2; names.includes(free); number += 1) free = `${stem}_${number}`;
  const option = subjects.length > 1 ? '--filter-subjects' : '--filter-subject';
  const idle = config.consumer_limits?.inactive_threshold;
  const expiry = idle ? `. Start its client at once: the server deletes it after ${duration(idle)} without one` : '';
  return command(text + expiry, 'consumer', 'add', config.name, free, option, ...subjects);
}
