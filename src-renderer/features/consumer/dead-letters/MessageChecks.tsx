import { useEffect, useEffectEvent } from 'react';
import type { DeadLetter } from '#features/consumer/model/dead-letters.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { useMissing } from '#renderer/features/message/index.ts';
import { useTopic } from '#renderer/host/index.ts';

/** The limit of `message.missing`. */
const MAX_CHECKED = 2_000;

interface MessageChecksProps {
  letters: readonly DeadLetter[];
  onGone: () => void;
}

/** Draws nothing. Calls `onGone` when a stream no longer has a message that one of the letters shows. */
export function MessageChecks({ letters, onGone }: MessageChecksProps) {
  const streams = useTopic('stream.list', null) ?? [];
  return streams
    .filter(({ name }) => letters.some(({ stream }) => stream === name))
    .map((stream) => <StreamCheck key={stream.name} stream={stream} letters={letters} onGone={onGone} />);
}

function StreamCheck({ stream, letters, onGone }: MessageChecksProps & { stream: StreamSummary }) {
  const seqs = letters
    .flatMap((letter) => (letter.stream === stream.name && letter.message.at === 'there' ? letter.streamSeq : []))
    .slice(0, MAX_CHECKED)
    .toSorted((a, b) => a - b);
  const { missing } = useMissing({ ...stream, stream: stream.name }, seqs);
  const gone = seqs.filter((seq) => missing.has(seq)).join();
  const report = useEffectEvent(onGone);
  useEffect(() => {
    if (gone !== '') report();
  }, [gone]);
  return null;
}
