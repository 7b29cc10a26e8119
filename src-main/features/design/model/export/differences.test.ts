import { expect, test } from 'vitest';
import { emptyDesign } from '../document.ts';
import { differencesOfExport } from './differences.ts';
import { serverConf } from './server-conf.ts';

const design = { ...emptyDesign('tenant-b'), roles: [{ name: 'web' }] };

test('an account that is named after the design is reported, and a listed one keeps its name', () => {
  const listed = { ...design, accounts: [{ name: 'tenant-b' }] };

  expect(differencesOfExport(design, 'server-conf').join()).toContain('named TENANT_B');
  expect(differencesOfExport(listed, 'server-conf').join()).not.toContain('named');
  expect(serverConf(listed)).toMatch(/"tenant-b" \{[^}]*user: "web"/);
});

test('a consumer that Terraform cannot create is reported', () => {
  const consumers = [
    { stream: 'A', name: 'short' },
    { stream: 'A', durable_name: 'long' },
  ];

  expect(differencesOfExport({ ...design, consumers }, 'terraform')).toEqual([expect.stringContaining('A/short')]);
});

test('users whose passwords come from one variable are reported', () => {
  const roles = [{ name: 'svc-a' }, { name: 'web' }, { name: 'svc_a' }];

  expect(differencesOfExport({ ...design, roles }, 'server-conf').join()).toContain('svc-a and svc_a get one password');
});

test.each([
  [2 ** 50, 0],
  [2 ** 60, 1],
])('an example of %d gives %i remarks on digits', (id, count) => {
  expect(differencesOfExport({ ...design, subjects: [{ subject: 'a', example: { id } }] }, 'asyncapi')).toHaveLength(
    count,
  );
});
