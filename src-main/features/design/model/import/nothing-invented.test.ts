import { expect, test } from 'vitest';
import { accountOf, describeEntry } from './account.ts';
import { importDesign } from './index.ts';
import { read } from './testing/read-import.ts';

const remarksOf = (text: string): string[] =>
  accountOf(read(text)).flatMap((entry) => (entry.kind === 'taken' ? [] : describeEntry(entry)));

test('a user of Mosquitto gets no right that the list does not give', () => {
  const list = '# doors\nuser guard\ntopic read #\nuser guest\npattern write doors/%u/open';

  expect(read(list).design.roles).toEqual([
    { name: 'guard', publish: { deny: ['>'] }, subscribe: { allow: ['>'] } },
    { name: 'guest', publish: { deny: ['>'] }, subscribe: { deny: ['>'] } },
    { name: 'everyone', publish: { allow: ['doors.*.open'] }, subscribe: { deny: ['>'] } },
  ]);
  expect(remarksOf(list)).toEqual([expect.stringMatching(/^Assumed, line 5: .*doors\.\*\.open/)]);
});

test.each([
  'kubectl -n nats exec box -- nats stream add JOBS --subjects jobs.new',
  'make() {\n  local n=$1 s=$2\n  nats stream add "$n" --subjects "$s"\n}\nmake JOBS jobs.new',
  'N=JOBS S=jobs.new\nsh -c "/bin/nats stream add $N --subjects $S"',
])('finds the stream in %j', (script) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'JOBS', subjects: ['jobs.new'] }]);
});

test('an unknown command is no subject', () => {
  expect(importDesign('mytool add --subjects jobs.new', 'file').imported).toBeNull();
});

test("a tool's own default is named, unless the file has the value", () => {
  const consumer = 'resource "jetstream_consumer" "w" {\n durable_name = "w"\n deliver_all = true\n}';

  expect(remarksOf('nats s add A --subjects a\nnats s add B --subjects b')).toEqual([
    'Changed, line 1: allow_direct: true is written out, as the default of the nats command. Also at line 2.',
  ]);
  expect(remarksOf('nats s add A --subjects a --allow-direct')).toEqual([]);
  expect(remarksOf(consumer)).toContain(
    'Changed, line 1: max_ack_pending: 20000 is written out, as the default of the Terraform provider.',
  );
});

test.each([
  ['["hall/front door"]', 'cannot have spaces'],
  ['["hall/v1.2/door"]', 'a dot separates tokens'],
  ['[{ "source": "shop", "destination": "q", "routing_key": "#" }]', 'its exchange shop'],
  ['[{ "source": "shop", "destination": "q", "routing_key": "#.paid" }]', 'can begin with a wildcard'],
])('says why the name in %s is not kept', (text, why) => {
  expect(remarksOf(text)).toEqual([expect.stringContaining(why)]);
});
