import { expect, test } from 'vitest';
import { completeServerOptions } from './complete.ts';

/** Returns the option names that are offered as completions. `|` in the text marks the caret. */
function offered(text: string): string[] | null {
  const found = completeServerOptions(text.replace('|', ''), text.indexOf('|'));
  return found && found.options.map(({ name }) => name);
}

test.each([
  ['|', 'max_payload'],
  ['max_payload: 2MB\nmax_c|', 'max_connections'],
  ['mqtt {\n  port: 1883\n  |', 'ack_wait'],
  ['websocket { port: 80, |', 'same_origin'],
  ['leafnodes { remotes: [ { |', 'urls'],
  ['leafnodes { remotes: [ { urls: ["nats-leaf://a:1"] } ]\n|', 'no_advertise'],
  ['# mqtt {\n|', 'max_payload'],
  ['mqtt { port: 1 }\n|', 'websocket'],
])('%j offers %s', (text, name) => {
  expect(offered(text)).toContain(name);
});

test.each(['max_payload: |', 'max_payload |', 'mqtt { port: 1|', 'leafnodes { remotes: [ |', '# max_|'])(
  '%j offers nothing, because no name can follow',
  (text) => expect(offered(text)).toBeNull(),
);

test('an unknown block has no options, and the word begins where the user began to type it', () => {
  expect(offered('plugins { |')).toEqual([]);
  expect(completeServerOptions('max_payload: 2MB\nmax_p', 22)?.from).toBe(17);
});
