import { expect, test } from 'vitest';
import { read } from './testing/read-import.ts';

test.each([
  ['{"name":"A","subjects":["a.x, a.y"],"storage":"file"}', '“a.x, a.y” as one subject'],
  ['streams:\n  - name: A\n    subjects: [a.>]\n    max_bytes: 512 # MB\n', '“MB” for 512'],
  ['| Subject | Publisher |\n|---|---|\n| `user.created/updated` | a |\n', 'can also list'],
])('a likely slip counts as assumed: %j', (text, words) => {
  expect(read(text).remarks).toContainEqual(
    expect.objectContaining({ kind: 'assumed', text: expect.stringContaining(words) }),
  );
});
