import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { troubleLab, warnings } from '../testing/trouble-lab.ts';

const { lab, make, whyStream, whyConsumer } = troubleLab();

test('a stream whose folder is gone has the error of its server in every answer', async () => {
  await make('LOST', { max_bytes: 100_000 }, {}, 5);
  const [folder = 'missing'] = globSync('**/streams/LOST', { cwd: lab.core.workspace });
  rmSync(join(lab.core.workspace, folder), { recursive: true });
  for (let count = 0; count < 10; count += 1) lab.connection.publish('LOST.a', new Uint8Array(20_000));

  await until('the error is logged', async () => warnings(await whyStream('LOST')).includes('stream.write-failed'));
  const publish = await lab.core.call('diagnosis.publish', { subject: 'LOST.a', size: 20_000 });

  expect(warnings(await whyConsumer('LOST'))).toContain('stream.write-failed');
  expect(publish.outcome).toMatchObject({ unless: ['its server still fails to write'] });
  expect(JSON.stringify(publish.findings)).toContain('open …/streams/LOST');
});
