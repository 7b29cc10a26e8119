import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { fillText, Replicas } from './BoxFigures.tsx';
import { isPlaying, usePlay } from './play-state.ts';

/**
 * The inspector's section with the figures of a stream or bucket while the design plays. In a large design, the box on
 * the canvas has no space for them.
 */
export function MeasuredStream({ name }: { name: string }) {
  const stream = usePlayedStream(name);
  if (!stream) return null;
  const { messages, fill, consumers } = stream;
  return (
    <Section title="Measured">
      <Facts
        rows={[
          ['Stored', `${count(messages)} messages, ${bytes(stream.bytes)}`],
          ...(fill ? [['Fill', fillText(fill)] as const] : []),
          ['Replicas', <Replicas key="replicas" stream={stream} className="chips" />],
          ...consumers.map((consumer) => [consumer.name, `${count(consumer.pending)} pending`] as const),
        ]}
      />
    </Section>
  );
}

/** The figures of a consumer while the design plays. */
export function MeasuredConsumer({ stream, name }: { stream: string; name: string }) {
  const consumer = usePlayedStream(stream)?.consumers.find((candidate) => candidate.name === name);
  if (!consumer) return null;
  return (
    <Section title="Measured">
      <Facts
        rows={[
          ['Pending', count(consumer.pending)],
          ['Waiting for ack', count(consumer.waitingForAck)],
          ['Redelivered', count(consumer.redelivered)],
        ]}
      />
    </Section>
  );
}

function usePlayedStream(name: string) {
  return usePlay((state) => (isPlaying(state) ? state.status?.streams.find((stream) => stream.name === name) : null));
}
