import { describe, expect, test } from 'vitest';
import { importFiles } from '../files/files.ts';
import { gapsOf, read } from '../testing/read-import.ts';
import { accountOf, describeEntry } from './account.ts';

async function folder(texts: Record<string, string>) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));
  const { imported, fault } = await importFiles(files, 'shop', null);
  const entries = imported === null ? [] : accountOf(imported).filter(({ kind }) => kind !== 'taken');
  return { design: imported?.design, said: fault ?? entries.map(describeEntry).join('\n') };
}

const add = (name: string, more = ''): string => `nats stream add ${name} --subjects ${name}.x ${more}\n`;
const STREAM = '{ "name": "A", "subjects": ["a.x"] }';

describe('a script', () => {
  test.each([
    ['A.JSON', 'A.JSON'],
    ['a.conf', '"$(pwd)/a.conf"'],
  ])('gets its file %s', async (path, written) => {
    const { design, said } = await folder({ [path]: STREAM, 's.sh': `nats stream add --config ${written}` });

    expect([design?.streams, said]).toEqual([
      [{ name: 'A', subjects: ['a.x'] }],
      expect.stringMatching(/^Changed, .* --config has its name\.$/),
    ]);
  });

  test('has a missing stream first in its account, and what may not run after what is left out', () => {
    const script = `if [ -f a ]; then\n${add('A', '--colour red')}fi\n${add('$NAME')}`;

    expect(gapsOf(script).split('\n')).toEqual([
      expect.stringContaining('nats stream add $NAME'),
      expect.stringContaining('colour'),
      expect.stringContaining('may not run'),
    ]);
  });

  test('makes no stream of the braces of a template', () => {
    const playbook = `- tasks:\n    - shell: nats stream add {{ item.name }} --subjects a\n    - shell: ${add('B')}`;

    expect(read(playbook).design.streams).toMatchObject([{ name: 'B' }]);
    expect(gapsOf(playbook)).toContain('cannot work out what {{ item.name }} is');
  });

  test.each([
    [add('A', '--user a') + add('B', '--user b'), 'line 2: nats stream add B logs in otherwise'],
    [add('A', '--context eu') + add('B'), 'line 2: nats stream add B may reach other servers'],
    [add('A') + add('B', '--context eu'), 'line 2: nats stream add B may reach other servers'],
    [`services:\n  a:\n    environment: { R: 3 }\n    command: ${add('A', '--replicas $$R')}`, 'replicas is "$R"'],
    ['kafka-topics --create --topic a --config retention.ms=9223372036854775807', 'retention.ms 9223372036854775807'],
    ['nats kv add a --history 1234567890123456789', 'Its history is not valid'],
    ['kafka-topics --create --topic a --partitions 3', 'line 1: Jetlab left out these settings'],
    [
      'kafka-topics --create --topic a --config retention.ms=1 --config retention.ms=2',
      'retention.ms is set more than once',
    ],
  ])('%j is named: %s', (script, said) => {
    expect(gapsOf(script)).toContain(said);
  });

  test('may choose its servers and look for nats before its first command', () => {
    expect(gapsOf(`NATS_URL=a\nNATS_URL="$2"\ncommand -v nats\n${add('A')}`)).toBe('');
  });
});

describe('JSON', () => {
  test('names a field that the design has under another name', async () => {
    const { said } = await folder({ 'a.json': '{ "name": "A", "subjects": ["a"], "replicas": 3 }' });

    expect(said).toContain('Changed, line 1: replicas became num_replicas.');
  });

  test('names an unknown field inside a known one', () => {
    expect(gapsOf('{ "name": "A", "mirror": { "name": "B", "filterSubject": "b" } }')).toContain(
      'mirror.filterSubject of A',
    );
  });

  test('of a backup has its durations in nanoseconds', () => {
    const backup = { config: { name: 'A', subjects: ['a'], max_age: 604_800_000 }, state: { last_ts: 'then' } };

    expect(read(JSON.stringify(backup)).design.streams).toMatchObject([{ max_age: 604_800_000 }]);
  });
});

describe('YAML', () => {
  const API = 'asyncapi: 3.0.0\nchannels:\n';

  test('has the durations of a backoff', () => {
    const text = 'streams:\n  A: { subjects: [a], consumers: { w: { filter: a, backoff: [1s, 5s] } } }';

    expect(read(text).design.consumers).toMatchObject([{ backoff: [1e9, 5e9] }]);
  });

  test('merges maps, and keeps keys and aliases as they are written', () => {
    const text =
      'base: &base { maxAge: 1h, description: 1.10, replicas: 1 }\nstreams:\n  007: { <<: *base, subjects: [a], replicas: 3 }';

    expect(read(text).design.streams).toEqual([
      { name: '007', subjects: ['a'], max_age: 3600e9, description: '1.10', num_replicas: 3 },
    ]);
  });

  test.each([
    [
      `${API}  a: { address: a }\n  b: { $ref: '#/channels/a', description: more }`,
      'line 4: description beside a $ref',
    ],
    [
      `${API}  a: { address: a, messages: { m: { $ref: '#/channels/b' } } }`,
      'line 3: Jetlab cannot follow the reference',
    ],
    [`${API}  a: { address: a, x-owner: x }\n  b: { address: a, x-owner: y }`, 'x-owner y here'],
    [
      `${API}  a: { address: a, description: [x] }`,
      'line 3: channels.a.description is a list, but Jetlab reads only a text',
    ],
    ['topics: orders:3:1', ':3:1 after the name'],
  ])('%j is named: %s', (text, said) => {
    expect(gapsOf(text)).toContain(said);
  });
});

test('AsyncAPI: a reference can lead through another one', () => {
  const text = `asyncapi: 3.0.0
info: { title: shop }
channels: { a: { $ref: '#/components/channels/a' } }
operations: { o: { action: send, channel: { $ref: '#/channels/a' }, messages: [{ $ref: '#/channels/a/messages/m' }] } }
components: { channels: { a: { address: a.b, messages: { m: { payload: { type: string } } } } } }`;

  expect(gapsOf(text)).toBe('');
});

describe('a table', () => {
  test('of consumers can have one that is called x, and one for all subjects', () => {
    const table = '| Consumer | Stream | Filter |\n|-|-|-|\n| w | A | a.x |\n| x | A | all |';

    expect(read(table).design.consumers).toEqual([
      { stream: 'A', durable_name: 'w', filter_subject: 'a.x' },
      { stream: 'A', durable_name: 'x' },
    ]);
    expect(gapsOf(table)).toContain('line 4: Jetlab takes “all” under Filter as no filter');
  });

  test.each(['Replicas', 'Name'])('names a second column %s', (title) => {
    const table = `Stream,Subjects,Replicas,${title}\nA,a.x,3,5`;

    expect(read(table).design.streams).toEqual([{ name: 'A', subjects: ['a.x'], num_replicas: 3 }]);
    expect(gapsOf(table)).toContain(`“5” under ${title}`);
  });
});

describe('an EventCatalog', () => {
  test('says why a page is none', async () => {
    const { said } = await folder({
      'events/A/index.md': '---\nid: A\n---\n',
      'events/B/index.md': '---\nid: B\n---\n',
    });

    expect(said).toContain('events/A/index.md: It looks like a page of an EventCatalog, but Jetlab found no version');
  });

  test('names the schema of a message as that', async () => {
    const page = '---\nid: A\nversion: 1\nschemaPath: schema.json\n---\n';
    const { said } = await folder({ 'events/A/index.md': page, 'events/A/schema.json': '{ "type": "object" }' });

    expect(said).toContain('schema.json. Jetlab does not read the schemaPath of a page');
    expect(said).toContain('events/A/index.md, line 4: Jetlab left out these fields: events.schemaPath');
  });
});
