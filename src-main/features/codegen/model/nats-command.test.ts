import { expect, test } from 'vitest';
import { editStream } from '#features/diagnosis/model/publish/facts.ts';
import { readNatsOptions } from './config/read-tool.ts';
import { NO_LOGIN_HELP, type Destination } from './login/login-help.ts';
import { natsFor, natsOn } from './nats-command.ts';

const lab: Destination = { servers: ['nats://127.0.0.1:4222'], login: NO_LOGIN_HELP };
const shop: Destination = { ...lab, context: 'shop' };
const ON_SHOP = '--context=shop --server nats://127.0.0.1:4222';

function shown(line: string, to = shop): string | null {
  const plain = natsFor(line.split(' '));
  return plain && natsOn(to, plain);
}

test.each([
  ['consumer resume S c', 'consumer resume S c --force'],
  ['consumer unpin S c jobs', 'consumer unpin S c jobs --force'],
  ['consumer reset S c --to first', 'consumer reset S c --sequence=1 --force'],
  ['consumer add S c --filter-subject a.*', "consumer add S c '--filter=a.*' --pull --defaults"],
  ['stream purge S --confirm S', 'stream purge S'],
  ['why S/c', 'consumer info S c'],
  ['why message S 7', 'stream get S 7'],
  ['sub $JS.EVENT.>', "sub '$JS.EVENT.>'"],
])('jetlab %s is nats %s', (jetlab, nats) => {
  expect(shown(jetlab)).toBe(`nats ${nats} ${ON_SHOP}`);
});

test.each<['stream' | 'consumer', string, object]>([
  ['stream', 'max_msgs=20', { max_msgs: 20 }],
  ['stream', 'max_msgs_per_subject=4', { max_msgs_per_subject: 4 }],
  ['stream', 'max_bytes=8589934592', { max_bytes: 8_589_934_592 }],
  ['stream', 'max_msg_size=1025', { max_msg_size: 1_025 }],
  ['stream', 'max_consumers=6', { max_consumers: 6 }],
  ['stream', 'discard=old discard_new_per_subject=false', { discard: 'old', discard_new_per_subject: false }],
  ['stream', 'allow_msg_ttl=true allow_atomic=true', { allow_msg_ttl: true, allow_atomic: true }],
  ['stream', 'allow_msg_schedules=true allow_rollup_hdrs=true', { allow_msg_schedules: true, allow_rollup_hdrs: true }],
  ['stream', 'subject_delete_marker_ttl=1s no_ack=true', { subject_delete_marker_ttl: 1e9, no_ack: true }],
  ['consumer', 'ack_wait=5m max_deliver=5', { ack_wait: 300e9, max_deliver: 5 }],
  ['consumer', 'max_ack_pending=100 headers_only=false', { max_ack_pending: 100, headers_only: false }],
  ['consumer', 'filter_subject=a.b', { filter_subject: 'a.b' }],
])('the tool reads the edit of a %s as %s', (kind, changes, meant) => {
  const words = shown(`${kind} edit S ${kind === 'consumer' ? 'c ' : ''}${changes}`)?.split(' ') ?? [];

  const { config, problems } = readNatsOptions(
    kind,
    words.slice(3).filter((word) => word !== '--force'),
  );

  expect(problems).toEqual([]);
  expect(config).toMatchObject(meant);
});

test.each([
  'restart n1',
  'dead-letters ls S c',
  'consumer edit S c backoff=1s,5s',
  'stream edit S max_bytes=4294967297',
  'consumer resume S -c',
  'consumer resume @S c',
])('the tool cannot do jetlab %s', (line) => {
  expect(shown(line)).toBeNull();
});

test('each of several commands names the servers', () => {
  expect(shown('consumer edit S c filter_subject=a --keep-messages')).toBe(
    `nats consumer edit S c --filter=a --force ${ON_SHOP} && nats consumer reset S c --sequence=1 --force ${ON_SHOP}`,
  );
});

test('without a context it takes nothing from the one that is selected, and names the login and the domain', () => {
  const edge = { ...lab, domain: 'shelf', login: { ...NO_LOGIN_HELP, user: 'ann', password: 's3cret' } };

  expect(shown('streams', edge)).toBe(
    'nats stream ls --no-context --server nats://127.0.0.1:4222 --user ann --password "$NATS_PASSWORD" --js-domain=shelf',
  );
  expect(shown('streams', { ...lab, servers: [] })).toBeNull();
});

test('a command for the servers themselves uses the login of the system account', () => {
  expect(shown('stepdown meta', { ...shop, systemContext: 'sys' })).toBe(
    'nats server cluster step-down --context=sys --server nats://127.0.0.1:4222',
  );
  expect(shown('stepdown meta', { ...shop, systemContext: null })).toBeNull();
  expect(shown('stepdown meta', lab)).toBeNull();
});

test('an edit does not switch on the acks of a stream that sends none', () => {
  const { nats } = editStream({ config: { name: 'S', no_ack: true } }, '', 'max_msgs=2');

  expect(nats && natsOn(shop, nats)).toBe(`nats stream edit S --max-msgs=2 --no-ack --force ${ON_SHOP}`);
});

test('a new stream gets as many replicas as Jetlab gives it', () => {
  expect(shown('stream add S --subjects a', { ...shop, replicas: 3 })).toContain(' --replicas=3 ');
  expect(shown('stream add S --subjects a --replicas 1', { ...shop, replicas: 3 })).toBeNull();
});
