import { useFreshAnswer, useTopic } from '#renderer/host/index.ts';

/** A stream's configuration and state from its leader. It is read again when either has changed. */
export function useStreamInfo(name: string) {
  const config = useTopic('stream.configVersion', { name, consumer: null });
  const listed = useTopic('stream.list', null)?.find((stream) => stream.name === name);
  const { answer: detail, error } = useFreshAnswer('stream.get', { name }, JSON.stringify([config, listed]));
  return { detail, error };
}
