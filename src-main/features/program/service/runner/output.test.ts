import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { MAX_LINE_LENGTH } from '../../model/runner.ts';
import { Output } from './output.ts';

function heapBytes(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed;
}

test.for([
  ['long lines', '\n'],
  ['one endless line', ''],
])('130 MB in %s leave only their beginnings in memory', ([, end]) => {
  const output = new Output();
  const writer = output.writerOf('loud', 1);
  const before = heapBytes();

  for (let i = 0; i < 2_000; i += 1) writer.write(`${Buffer.alloc(65_000, `${i} `).toString()}${end}`, 'stdout');
  writer.end();

  expect(heapBytes() - before).toBeLessThan(20e6);
  expect(output.read({ programs: [], limit: 1 })[0]?.text).toHaveLength(MAX_LINE_LENGTH);
});
