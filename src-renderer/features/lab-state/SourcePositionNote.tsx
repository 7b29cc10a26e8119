import { describeLostPositions, losesSourcePositions } from '#features/stream/model/source-position.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { Note } from '#renderer/ui/Note.tsx';

/**
 * Warns if moving this stream would make it forget how far it has read its sources. The stream would then copy their
 * messages again.
 */
export function SourcePositionNote({ name }: { name: string }) {
  const { answer } = useAnswer('stream.get', { name });
  return answer && losesSourcePositions(answer) ? <Note kind="late">{describeLostPositions(name)}</Note> : null;
}
