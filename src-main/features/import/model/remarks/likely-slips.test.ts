import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

test.each([
  ['{"name":"A","subjects":["a.x, a.y"],"storage":"file"}', '“a.x, a.y” as one subject'],
  ['streams:\n  - name: A\n    subjects: [a.>]\n    max_bytes: 512 # MB\n', '“MB” for 512'],
  ['| Subject | Publisher |\n|---|---|\n| `user.created/updated` | a |\n', 'can also list'],
])('a likely slip counts as assumed: %j', (text, words) => {
  expect(read(text).remarks).toContainEqual(
    expect.objectContaining({ kind: 'assumed', text: expect.stringContaining(words) }),
  );
});

test.each([
  'apiVersion: jetstream.nats.io/v1beta2\nkind: KeyValue\nspec: { bucket: K, history: 010 }\n',
  'nats stream add A --subjects a --max-msgs 010 --defaults\n',
])('names a number that may be octal in %j', (text) => {
  expect(gapsOf(text)).toContain('010 as an octal number');
});
