import { expect, test } from 'vitest';
import { gapsOf, read } from './testing/read-import.ts';

const block = (text: string) => `\`\`\`\n${text}\n\`\`\`\n`;

test.each([
  ['{"name":"A","subjects":["a"],"max_msgs":5,"max_msgs":6}', '"max_msgs" is set more than once'],
  [
    'streams: [{ name: A, subjects: [a], replicas: 3, description: !env FOO }]',
    'Jetlab cannot work out what !env FOO is',
  ],
])('a code block gets the remarks of a file: %s', (text, remark) => {
  expect(gapsOf(`# Streams\n${block(text)}`)).toContain(`line 3: ${remark}`);
});

test.each(['```nats stream ls```', '````md\n```sh\n````', '~~~\n```\n~~~'])('the block after %j is read', (between) => {
  const page = `${block('nats stream add A --subjects a')}${between}\n${block('nats stream add B --subjects b')}`;

  expect(read(page).design.streams.map(({ name }) => name)).toEqual(['A', 'B']);
});
