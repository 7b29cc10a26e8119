import type { Canvas, Outcome } from '#features/design/model/canvas/gesture.ts';
import { refuse } from '#features/design/model/canvas/outcome.ts';
import { renameBox } from '#features/design/model/canvas/rename.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { counted } from '#renderer/ui/figures.ts';
import { isPlaying, usePlay } from '../play/play-state.ts';
import { useCanvas } from './canvas-state.ts';

/**
 * Renames a box. While the design plays, refuses to rename a stream that has messages: the server cannot rename a
 * stream, so it would have to be deleted.
 */
export function renameElement(canvas: Canvas, element: ElementId, name: string): Outcome {
  const play = usePlay.getState();
  const stream = isPlaying(play) ? play.status?.streams.find((item) => `stream ${item.name}` === element) : undefined;
  if (stream && stream.messages !== 0) {
    const messages = stream.messages === null ? 'messages' : counted(stream.messages, 'message');
    return refuse(`The server cannot rename a stream, so its ${messages} would be deleted.`, 'Press Stop first.');
  }
  return renameBox(canvas, element, name, { isNew: useCanvas.getState().isNamingNew });
}
