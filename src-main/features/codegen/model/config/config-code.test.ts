import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { consumerIntents, newConsumerConfig } from '#features/config/model/consumer/index.ts';
import { newStreamConfig, streamIntents } from '#features/config/model/stream/index.ts';
import { NO_LOGIN_HELP, type LoginHelp } from '../login/login-help.ts';
import { assetsCode, codeLanguages, consumerCode, streamCode } from './index.ts';
import { CONSUMERS, STREAMS } from './samples.ts';

const languages = codeLanguages.map((language) => language.id);

describe.each(languages)('%s', (language) => {
  test('writes every field of every sample, as code or as a comment', () => {
    for (const config of STREAMS) {
      const code = streamCode(config, language);
      const lines = code.text.split('\n');
      for (const [field, value] of Object.entries(config)) {
        if (Array.isArray(value) && value.length === 0) continue;
        expect(code.lines[field]?.length, `${field} of ${config.name}`).toBeGreaterThan(0);
        for (const number of code.lines[field] ?? []) expect(lines[number - 1]).toMatch(/\S/);
      }
    }
  });

  test('writes the consumers of every intent and sample', () => {
    for (const config of [...CONSUMERS, ...consumerIntents.map((intent) => newConsumerConfig(intent.id))]) {
      const code = consumerCode('ORDERS', config, language);

      expect(code.text).not.toMatch(/undefined|NaN|\[object/);
      expect(code.text.endsWith('\n')).toBe(true);
      const isLeftOut = language === 'terraform' && !config.durable_name;
      expect(isLeftOut ? code.text : Object.keys(code.lines)).toContain(
        isLeftOut ? 'creates durable consumers only' : 'ack_policy',
      );
    }
  });

  test('text from a user cannot end a line, reverse its direction or start code', () => {
    const evil = 'x\u2028"; drop()\u202E //\n*/ ${danger} \u0000';
    const code = streamCode(
      { ...newStreamConfig('event-log'), name: 'EVIL', description: evil, metadata: { [evil]: evil } },
      language,
    );

    if (language !== 'cli') expect(code.text).not.toMatch(/[\u2028\u202E\0]/);
    expect(code.lines['description']?.length).toBeLessThanOrEqual(language === 'cli' ? 2 : 1);
    if (language === 'terraform') expect(code.text.replaceAll(/^ *#.*$/gm, '')).not.toMatch(/[^$]\$\{danger/);
  });

  test('leaves out default values', () => {
    const code = streamCode(
      { name: 'A', subjects: ['a'], max_age: 0, max_bytes: -1, allow_direct: false, mirror: null },
      language,
    );

    for (const field of ['max_bytes', 'mirror', 'discard']) expect(code.lines).not.toHaveProperty(field);
    expect(code.missing).toEqual([]);
  });
});

describe.each(languages.filter((id) => !['json', 'nack', 'terraform'].includes(id)))('a login in %s', (language) => {
  const files = { ca: '/lab/ca.pem', cert: '/lab/client.pem', key: '/lab/client-key.pem' };
  const codes = (login: Partial<LoginHelp>) => {
    const to = { servers: ['nats://one:4222'], login: { ...NO_LOGIN_HELP, ...login } };
    const config = { durable_name: 'worker', ack_policy: 'explicit' } as const;
    return [
      streamCode({ name: 'ORDERS', subjects: ['orders.>'] }, language, to).text,
      consumerCode('ORDERS', config, language, to).text,
    ];
  };

  test('with a password takes it from the environment', () => {
    for (const code of codes({ user: 'ann', password: 's3cret', ca: files.ca })) {
      for (const part of ['nats://one:4222', 'ann', 'NATS_PASSWORD', files.ca]) expect(code).toContain(part);
      expect(code).not.toContain('s3cret');
    }
  });

  test('with files names them', () => {
    for (const code of codes({ ...files, creds: '/lab/ann.creds' })) {
      for (const file of ['/lab/ann.creds', ...Object.values(files)]) expect(code).toContain(file);
    }
    for (const code of codes({ hasToken: true })) expect(code).toContain('NATS_TOKEN');
  });
});

test('writes every field of the intents in the languages that support all fields', () => {
  for (const intent of streamIntents) {
    for (const language of ['cli', 'typescript', 'go', 'json', 'nack'] as const) {
      expect(streamCode({ ...newStreamConfig(intent.id), name: 'A' }, language).missing).toEqual([]);
    }
  }
});

test('the CLI command uses options, or a file when there is no option for a field', () => {
  const plain = streamCode(
    {
      name: 'ORDERS',
      subjects: ['orders.>'],
      retention: 'workqueue',
      storage: 'file',
      num_replicas: 3,
      max_age: 86_400e9,
    },
    'cli',
  );
  expect(plain.text).toBe(
    "nats stream add ORDERS \\\n  --subjects 'orders.>' \\\n  --retention work \\\n  --max-age 1d \\\n  --storage file \\\n  --replicas=3 \\\n  --no-allow-direct \\\n  --no-context \\\n  --server nats://127.0.0.1:4222 \\\n  --defaults\n",
  );
  expect(plain.lines['max_age']).toEqual([4]);

  const odd = streamCode({ name: 'SUM', sources: [{ name: 'A', filter_subject: 'a' }] }, 'cli');
  expect(odd.text).toContain('nats stream add --config SUM.json');
});

test('resources of NACK keep names that YAML takes for numbers or flags', () => {
  const names = ['2026', '1e3', 'NO', 'ON', 'N', 'NULL'];

  const { text } = assetsCode(
    names.map((name) => ({ name, subjects: [`x${name}`] })),
    [],
    'nack',
  );

  const read = parseAllDocuments(text).flatMap((item) => (item.contents === null ? [] : [item.toJS() as unknown]));
  expect(read).toMatchObject(names.map((name) => ({ metadata: { name: name.toLowerCase() }, spec: { name } })));
});
