import { describe, expect, test } from 'vitest';
import { connectionHelp } from './connection-snippets.ts';
import { NO_LOGIN_HELP } from './login/login-help.ts';

const urls = ['nats://127.0.0.1:4232', 'nats://127.0.0.1:4233', 'nats://127.0.0.1:4234'];
const help = connectionHelp(urls);

test('the URL list, the nats context and the environment variable name every node', () => {
  const list = 'nats://127.0.0.1:4232,nats://127.0.0.1:4233,nats://127.0.0.1:4234';

  expect(help.urlList).toBe(list);
  expect(help.natsContextCommand).toBe(
    `nats context rm jetlab --force; nats context add jetlab --server "${list}" --description "Jetlab" --select`,
  );
  expect(help.envLines).toEqual({ posix: `export NATS_URL='${list}'`, powershell: `$env:NATS_URL = '${list}'` });
});

test('has a sample program for each of the seven languages', () => {
  const languages = ['TypeScript', 'Go', 'Python', 'Java', 'C#', 'Rust', 'CLI'];

  expect(help.snippets.map((snippet) => snippet.language)).toEqual(languages);
});

describe.each(help.snippets)('the program in $language', ({ code }) => {
  test('connects to every node, subscribes, publishes to a stream and has no credentials', () => {
    for (const url of urls) expect(code).toContain(url);
    expect(code).toMatch(/orders\.>/);
    expect(code).toContain('orders.created');
    expect(code).toContain('ORDERS');
    expect(code).not.toMatch(/password|user:|--user|creds/i);
    expect(code.endsWith('\n')).toBe(true);
  });
});

describe('with a login', () => {
  const files = { ca: '/lab/ca.pem', cert: '/lab/client.pem', key: '/lab/client-key.pem' };
  const byPassword = connectionHelp(urls, { ...NO_LOGIN_HELP, user: 'ann', password: "it's", ca: files.ca });
  const byFile = connectionHelp(urls, { ...NO_LOGIN_HELP, ...files, creds: '/lab/ann.creds' });

  test('only the environment has the password', () => {
    expect(byPassword.envLines.posix).toContain(String.raw`export NATS_PASSWORD='it'\''s'`);
    expect(byPassword.envLines.powershell).toContain(`$env:NATS_PASSWORD = 'it''s'`);
    expect(byPassword.natsContextCommand).toContain('--user ann --password "$NATS_PASSWORD" --tlsca /lab/ca.pem');
  });

  test.each(byPassword.snippets)('the program in $language takes the password from there', ({ code }) => {
    expect(code).toContain('NATS_PASSWORD');
    expect(code).toContain(files.ca);
    expect(code).not.toContain("it's");
  });

  test.each(byFile.snippets)('the program in $language names the files', ({ code }) => {
    for (const file of ['/lab/ann.creds', ...Object.values(files)]) expect(code).toContain(file);
  });
});
