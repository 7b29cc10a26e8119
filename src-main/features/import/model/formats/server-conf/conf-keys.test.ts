import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';

test('users with a rarer name for their permissions stay restricted', () => {
  const users = 'users: [{ user: a }, { user: b, authorization: { publish: y } }]';

  const { imported } = importDesign(`authorization { default_permission: { publish: x }, ${users} }`, 'x');

  expect(imported?.design.roles.map(({ publish }) => publish?.allow)).toEqual([['x'], ['y']]);
});
