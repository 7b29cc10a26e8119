import { expect, test } from 'vitest';
import { tarEntries } from './tar.ts';

function entry(name: string, content: string, type = '0', size = content.length.toString(8)): Buffer {
  const blocks = Buffer.alloc(512 * (1 + Math.ceil(content.length / 512)));
  blocks.write(name, 0);
  blocks.write(size, 124);
  blocks.write(type, 156);
  blocks.write(content, 512);
  return blocks;
}

const read = (...entries: Buffer[]) => [...tarEntries(Buffer.concat(entries))];

test('a PAX header names only the next entry', () => {
  const entries = read(entry('pax', '25 path=obs/a=b/meta.inf\n', 'x'), entry('short', '{}'), entry('next', ''));

  expect(entries.map(({ name }) => name)).toEqual(['pax', 'obs/a=b/meta.inf', 'next']);
});

test.each(['-1000', 'size'])('stops at an entry with the size %s', (size) => {
  expect(read(entry('bad', '', '0', size), entry('next', ''))).toMatchObject([{ name: 'bad', size: null }]);
});
