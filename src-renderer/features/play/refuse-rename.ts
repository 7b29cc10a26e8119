import type { ElementId } from '#features/design/model/system/system.ts';
import { refuse } from '#features/design/model/wiring/make-offer.ts';
import type { OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { counted } from '#renderer/ui/figures.ts';
import { isPlaying, usePlay } from './play-state.ts';

/** Refuses to rename a stream that has messages while the design plays, because it would have to be deleted. */
export function refuseRename(element: ElementId): OffersOrRefusal | null {
  const play = usePlay.getState();
  const stream = isPlaying(play) ? play.status?.streams.find((item) => `stream ${item.name}` === element) : undefined;
  if (stream && stream.messages !== 0) {
    const messages = stream.messages === null ? 'messages' : counted(stream.messages, 'message');
    return refuse(`The server cannot rename a stream, so its ${messages} would be deleted.`, 'Press Stop first.');
  }
  return null;
}
