import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { JetStreamApi } from './api.ts';

const ROOT = join(import.meta.dirname, '../../..');
/**
 * The files that may contain JetStream API subjects. Files in `model` folders are allowed because they send no
 * requests: they need the subjects only for permissions, generated code and matching.
 */
const MAY_SPELL = /^broker\/(cluster\/jetstream\/|basics\/nats\/api-subjects\.ts$)|\/(model|testing)\/|\.test\.ts$/;
const COMMENT = /^\s*(\/\/|\/\*|\*)/;

test('only this folder and the table of subjects spell the subjects of the JetStream API', () => {
  const files = globSync('{broker,src-main}/**/*.ts', { cwd: ROOT }).map((file) => file.replaceAll('\\', '/'));
  const spelling = files
    .filter((file) => !MAY_SPELL.test(file))
    .filter((file) =>
      readFileSync(join(ROOT, file), 'utf8')
        .split('\n')
        .some((line) => /\$JS\\?\.API/.test(line) && !COMMENT.test(line)),
    );

  expect(files.length).toBeGreaterThan(500);
  expect(spelling).toEqual([]);
});

test('passes bodies, contexts and answers unchanged, also under the prefix of another domain', async () => {
  const api = new JetStreamApi<string>((subject, body, context) => Promise.resolve({ subject, body, context }));
  const config = { name: 'A', field_of_a_newer_server: 1 };
  const body = { stream_name: 'A', config };

  expect(await api.at('$JS.hub.API').updateStream('A', config, 'why')).toEqual({
    subject: '$JS.hub.API.STREAM.UPDATE.A',
    body: config,
    context: 'why',
  });
  expect(await api.createConsumer('A', '', body, '')).toMatchObject({ subject: '$JS.API.CONSUMER.CREATE.A' });
  expect(await api.createFilteredConsumer({ name: 'c', filter: 'a.>' }, body, '')).toMatchObject({
    subject: '$JS.API.CONSUMER.CREATE.A.c.a.>',
  });
});
