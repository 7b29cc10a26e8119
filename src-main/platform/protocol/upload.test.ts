import { expect, test } from 'vitest';
import { contract } from '#features/contracts.ts';
import { PIECE_BYTES, piecesOf } from './upload.ts';

test.each([0, 1, PIECE_BYTES, 2 * PIECE_BYTES + 1])('the pieces of %i bytes are the file again', async (size) => {
  const bytes = Buffer.alloc(size, 'seven b');

  const pieces = [];
  for await (const piece of piecesOf(new Blob([bytes]))) pieces.push(piece);

  expect(pieces.map(({ offset }) => offset)).toEqual(size > PIECE_BYTES ? [0, PIECE_BYTES, 2 * PIECE_BYTES] : [0]);
  expect(Buffer.concat(pieces.map((piece) => piece.bytes)).equals(bytes)).toBe(true);
});

test.each(['object.putPiece', 'recording.upload', 'transfer.upload'] as const)('%s takes a whole piece', (name) => {
  const base64 = Buffer.alloc(PIECE_BYTES).toString('base64');

  const read = contract[name].input.safeParse({ transfer: 't', upload: 'u', file: 'f', offset: 0, base64 });

  expect(read.error).toBeUndefined();
});
