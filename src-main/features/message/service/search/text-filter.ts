import type { Frame } from '#broker/cluster/link/frame.ts';
import type { SearchQuery } from '../../model/message.ts';

/**
 * Returns a quick test of whether a frame can have the text of a query. A frame that fails it need not be decoded. It
 * searches all frames of one socket read at once.
 */
export function textFilterOf({ text }: Pick<SearchQuery, 'text'>): (frame: Frame) => boolean {
  // The bytes are read as Latin-1, so that a position is an offset. That spells only the ASCII parts of the text.
  const [longest = ''] = (text?.value.split(/[^ -~]+/) ?? []).toSorted((a, b) => b.length - a.length);
  if (longest === '') return () => true;
  const wanted = new RegExp(RegExp.escape(longest), 'gi');
  let read: { bytes: Buffer; text: string; searchedFrom: number; foundAt: number } | null = null;
  return ({ bytes, start, end }) => {
    if (read?.bytes !== bytes) read = { bytes, text: bytes.toString('latin1'), searchedFrom: Infinity, foundAt: 0 };
    if (start < read.searchedFrom || start > read.foundAt) {
      wanted.lastIndex = start;
      read.searchedFrom = start;
      read.foundAt = wanted.exec(read.text)?.index ?? Infinity;
    }
    return read.foundAt < end;
  };
}
