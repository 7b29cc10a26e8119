import { expect, test } from 'vitest';
import { FrameReader } from './frame-reader.ts';

const sent = Buffer.from(
  [
    'CONNECT {"name":"till"}\r\nPING\r\n',
    'PUB orders.a 5\r\nhello\r\n',
    // A payload that looks like the protocol.
    'PUB orders.b _INBOX.x 12\r\nPUB no 3\r\nno\r\n',
    'HPUB orders.c 12 16\r\nNATS/1.0\r\n\r\nbody\r\n',
    'SUB x 1\r\nPUB größe 0\r\n\r\n',
  ].join(''),
);
const all = ['orders.a 5', 'orders.b 12', 'orders.c 16', 'größe 0'];

function heard(...chunks: Buffer[]): string[] {
  const found: string[] = [];
  const reader = new FrameReader();
  for (const chunk of chunks) {
    reader.read(chunk, ({ verb, subject, headersAt, payloadEnd }) => {
      if (verb.endsWith('PUB')) found.push(`${subject} ${payloadEnd - headersAt}`);
    });
  }
  return found;
}

test('hears every publish, however the bytes are cut', () => {
  expect(heard(sent)).toEqual(all);
  for (let at = 1; at < sent.length; at += 1) {
    expect(heard(sent.subarray(0, at), sent.subarray(at))).toEqual(all);
  }
});

test('begins in the middle of a payload', () => {
  const late = sent.subarray(sent.indexOf('llo'));

  expect(heard(Buffer.alloc(20_000, 'x'), late)).toEqual(all.slice(1));
});
