import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

test.each([
  ['user', 'permissions'],
  ['username', 'default_permissions'],
])('a single %s is not restricted by %s, which the server ignores', (user, key) => {
  const text = `authorization {\n  ${user}: solo\n  password: x\n  ${key}: { publish: "solo.>" }\n}\n`;

  expect(read(text).design.roles).toEqual([{ name: 'solo' }]);
  expect(gapsOf(text)).toContain(`Left out, line 4: The server ignores ${key} beside a single user`);
});

test('the permissions beside a list of users apply to them', () => {
  const text = 'authorization { users: [{ user: a }], permissions: { publish: "a.>" } }';

  expect(read(text).design.roles).toEqual([{ name: 'a', publish: { allow: ['a.>'] } }]);
});

test.each(['authorization { BODY }', 'accounts { SHOP { BODY } }'])(
  'default permissions that no user inherits are named in %s',
  (frame) => {
    const body =
      '\ndefault_permissions: { publish: { deny: "x.>" } }\nusers: [{ user: a, permissions: { publish: a } }]\n';

    expect(gapsOf(frame.replace('BODY', body))).toContain(
      'Left out, line 2: No listed user inherits default_permissions',
    );
  },
);

test('a subject that the server would read as a variable is assumed', () => {
  const text = (subject: string) => `authorization { users: [{ user: a, permissions: { publish: [${subject}] } }] }`;

  expect(gapsOf(text('$JS.API.>'))).toContain('reads it as a variable');
  expect(gapsOf(text('"$JS.API.>"'))).toBe('');
});
