import { expect, test } from 'vitest';
import { gapsOf } from './testing/read-import.ts';

const ADD = 'nats stream add A --subjects a --defaults';

test.each([
  [`${ADD}\nnats consumer add A w --pull --target x.y --defaults`, '--pull'],
  [`${ADD}\nnats stream add B --subjects b -- --max-age 1h`, 'After --'],
  [`services:\n  init:\n    entrypoint: [sleep, infinity]\n    command: ${ADD}`, 'to sleep as arguments'],
])('a command that does not run as it reads is named: %j', (text, words) => {
  expect(gapsOf(text)).toContain(words);
});

test.each([
  ['command: ./nats-init', 'nats-init'],
  ['cleanup: docker exec k kafka-topics --delete --topic a', '--delete'],
])('the other command in %j is named', (field, words) => {
  expect(gapsOf(`services:\n  init:\n    command: ${ADD}\n  other:\n    ${field}`)).toContain(words);
});
