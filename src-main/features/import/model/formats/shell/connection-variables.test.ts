import { expect, test } from 'vitest';
import { importFiles } from '../../files/files.ts';
import { gapsOf } from '../../testing/read-import.ts';

const add = (name: string, options = '') => `nats ${options} stream add ${name} --subjects ${name}.x --defaults`;
const SWITCH = /in one (?:account|cluster)/;

test.each(['URL', 'CONTEXT', 'USER', 'CREDS', 'NKEY', 'TOKEN', 'CERT'])('a change of NATS_%s is named', (ending) => {
  const name = `NATS_${ending}`;
  const service = (id: string) => `  ${id}:\n    command: ${add(id)}\n    environment:\n      ${name}: ${id}`;

  for (const text of [
    `export ${name}=a\n${add('A')}\nexport ${name}=b\n${add('B')}`,
    `${add('A')}\nexport ${name}=b\n${add('B')}`,
    `export ${name}=a\n${add('A')}\nunset ${name}\n${add('B')}`,
    `docker run -e ${name}=a box ${add('A')}\ndocker run -e ${name}=b box ${add('B')}`,
    `${name}=a ${add('A')}\n${add('B')}`,
    `services:\n${service('a')}\n${service('b')}`,
    `services:\n${service('a')}\n  b:\n    command: ${add('b')}`,
  ])
    expect(gapsOf(text), text).toMatch(SWITCH);
  expect(gapsOf(`export ${name}=a\n${add('A')}\necho "$${name}: done"\n${add('B')}`)).not.toMatch(SWITCH);
});

test.each([
  (id: string) => `env_file: ${id}.env`,
  (id: string) => `envFrom: [{ secretRef: { name: ${id} } }]`,
  (id: string) => `env: [{ name: NATS_USER, valueFrom: { secretKeyRef: { name: ${id} } } }]`,
])('containers whose environments come from different places are named (%#)', (environment) => {
  const gaps = (...ids: string[]) =>
    gapsOf(`containers:\n${ids.map((id, at) => `- command: ${add(`S${at}`)}\n  ${environment(id)}\n`).join('')}`);

  expect(gaps('a', 'b')).toMatch(SWITCH);
  expect(gaps('a', 'a')).not.toMatch(SWITCH);
});

test('another certificate is another login', () => {
  expect(gapsOf(`${add('A', '--tlscert a.pem')}\n${add('B', '--tlscert b.pem')}`)).toMatch(SWITCH);
});

test.each([
  [add('A', '--context hub'), add('B', '--context leaf'), true],
  [add('A', '--token s3cret'), add('B', '--token s3cret'), false],
  ['accounts { A { users: [{ user: a }] } }', 'accounts { B { users: [{ user: b }] } }', true],
])('two files of a folder: %s, %s', async (one, other, differ) => {
  const files = [one, other].map((text, at) => ({ path: `${at}.txt`, bytes: Buffer.from(text) }));

  const { imported } = await importFiles(files, 'x', null);

  expect(imported?.remarks.some(({ code }) => code === 'other-connection')).toBe(differ);
});
