import type { Config } from '#renderer/features/config/index.ts';
import { useFreshAnswer, useTopic } from '#renderer/host/index.ts';

/** The configuration that a planned stream, or its consumer, has on the cluster; `null` if it is not there. */
export function useLiveConfig(stream: string, consumer: string | null, isOnCluster: boolean): Config | null {
  const version = useTopic(isOnCluster ? 'stream.configVersion' : null, { name: stream, consumer });
  const input = consumer === null ? { name: stream } : { stream, name: consumer };
  const command = consumer === null ? 'stream.get' : 'consumer.get';
  const { answer, error } = useFreshAnswer(command, isOnCluster ? input : undefined, version ?? '');
  return isOnCluster && error === null ? (answer?.config ?? null) : null;
}
