import { expect, test } from 'vitest';
import { compareEnvironments, isEqual, plannedEnvironment } from '#features/rollout/model/apply/environments.ts';
import { partFor, repairDesign } from '#features/rollout/model/apply/repair.ts';
import type { Design } from './document.ts';
import { applyChange } from './edit/change.ts';
import { environmentOn, inEnvironment, removeEnvironment } from './environment.ts';
import { EXPORTS } from './export/index.ts';
import { lintDesign } from './lint/lint-session.ts';
import { printChanged } from './text/keep-lines.ts';
import { parseDesign } from './text/parse.ts';
import { printDesign } from './text/print.ts';

const TEXT = `version: 1
name: shop
environments:
  - { name: dev, connection: lab }
  - { name: production, connection: ngs }
streams:
  - name: ORDERS # the important one
    subjects: [orders.>]
    num_replicas: 3
    max_age: 30d
    environments:
      dev: { num_replicas: 1, max_age: 1h }
      production: { placement: { tags: [ssd] } }
consumers:
  - { stream: ORDERS, durable_name: billing, environments: { dev: { ack_wait: 5m } } }
`;
const read = (text: string): Design => parseDesign(text).design as Design;
const shop = read(TEXT);
const differences = (design: Design) =>
  compareEnvironments(['dev', 'production'].map((name) => plannedEnvironment(design, name, 'complete'))).filter(
    (row) => !isEqual(row),
  );

test('an environment has its own values, and the common ones elsewhere', () => {
  expect(parseDesign(TEXT).problems).toEqual([]);
  expect(inEnvironment(shop, 'dev').streams).toMatchObject([
    { subjects: ['orders.>'], num_replicas: 1, max_age: 3_600e9 },
  ]);
  expect(inEnvironment(shop, 'production').streams).toMatchObject([{ num_replicas: 3, placement: { tags: ['ssd'] } }]);
  expect(() => inEnvironment(shop, 'prod')).toThrow('The design shop has no environment prod.');
  expect(printDesign(shop)).toContain('max_age: 1h');
});

test('a cluster gets the environment that names it', () => {
  expect([null, 'ngs', 'context/ngs', 'own/other', 'context/lab'].map((item) => environmentOn(shop, item))).toEqual([
    'dev',
    'production',
    'production',
    null,
    null,
  ]);
});

test.each(['staging EU', 'staging%20EU', 'own/staging EU', 'own/staging%20EU'])(
  '%s names a connection with a space',
  (connection) => {
    const design = { ...shop, environments: [{ name: 'staging', connection }] };

    expect(environmentOn(design, 'own/staging%20EU')).toBe('staging');
  },
);

test.each(['nats-cli', 'nack', 'terraform'] as const)(
  'the export %s has the values of one environment alone',
  (format) => {
    expect(EXPORTS[format].text(shop)).not.toMatch(/environments|ssd/);
    expect(EXPORTS[format].text(inEnvironment(shop, 'production'))).toContain('ssd');
  },
);

test('lint finds a value that the server refuses in one environment, and values that no environment gets', () => {
  const wrong = read(TEXT.replace('num_replicas: 1', 'num_replicas: 9').replace('{ dev: { ack', '{ dve: { ack'));

  expect(lintDesign(shop).filter((violation) => violation.severity === 'error')).toEqual([]);
  expect(
    lintDesign(wrong)
      .filter((violation) => violation.severity === 'error')
      .map((violation) => violation.text),
  ).toEqual([
    'Consumer billing has values for dve, which is not under environments.',
    expect.stringMatching(/^In dev: ORDERS, num_replicas/),
  ]);
});

test('each difference of two environments can be repaired, and the text keeps its other lines', () => {
  const rows = differences(shop);
  expect(
    rows.map(
      ({ name, fields }) =>
        `${name}: ${fields
          .map((field) => field.field)
          .toSorted()
          .join(' ')}`,
    ),
  ).toEqual(['ORDERS: max_age num_replicas placement', 'ORDERS/billing: ack_wait']);

  const repaired = rows.reduce((design, row) => {
    const part = partFor(row, plannedEnvironment(design, 'production', 'stated'), '');
    return applyChange(
      design,
      repairDesign(
        design,
        'dev',
        row,
        part,
        row.fields.map((field) => field.field),
      ).change,
    ).design;
  }, shop);

  expect(differences(repaired)).toEqual([]);
  expect(repaired.streams[0]?.environments?.['dev']).toEqual({ placement: { tags: ['ssd'] } });
  expect(printChanged({ ...parseDesign(TEXT), text: TEXT, design: shop }, repaired)).toContain('# the important one');
});

test('an environment goes with its values', () => {
  expect(printDesign(applyChange(shop, removeEnvironment(shop, 'dev')).design)).not.toContain('dev');
});
