import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { testServerProgram } from '#broker/testing/index.ts';
import { OPEN_ACCESS } from '../../access/model/lab-access.ts';
import { nodesOf, sitesOf } from '../../lab/model/lab-shape.ts';
import { additionsFor } from '../additions.ts';
import { productionFiles, type Deployment } from './files.ts';
import { passwordVariables, type Shape } from './shape.ts';

/**
 * The lab that these tests export. Each exported file is checked with the program that will read it, and a test is
 * skipped if that program is not installed.
 */
const shape: Shape = {
  sites: sitesOf(3),
  version: '2.15.1',
  account: {
    mappings: [{ subject: 'in.*', to: [{ subject: 'orders.{{wildcard(1)}}' }] }],
    roles: [{ name: 'web-shop', publish: { allow: ['orders.>'] } }],
  },
  access: {
    ...OPEN_ACCESS,
    root: 'test',
    logins: [{ user: 'billing', login: 'nkey', password: null, expires: null }],
    tenants: [{ name: 'SHOP', mappings: [], roles: [{ name: 'billing' }, { name: 'counter' }] }],
    shares: [{ kind: 'stream', subject: 'orders.*', from: 'LAB', to: 'SHOP', as: null }],
  },
  additions: (node) => additionsFor('mqtt { port: 188{node} }', node),
};
const env: NodeJS.ProcessEnv = {
  ...process.env,
  SERVER_TAG: '"node:nats-0"',
  ...Object.fromEntries(passwordVariables(shape).map((name) => [name, 'aSecret1'])),
};
let root: string;

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'jetlab-production-'));
  for (const target of ['compose', 'systemd', 'helm'] as const) {
    for (const { path, text } of productionFiles(shape, target)) {
      await mkdir(dirname(join(root, target, path)), { recursive: true });
      await writeFile(join(root, target, path), text);
    }
  }
});
afterAll(() => rm(root, { recursive: true, force: true }));

function isInstalled(program: string, argument: string): boolean {
  try {
    execFileSync(program, [argument], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

test.each<Deployment>(['compose', 'systemd'])(
  'nats-server accepts the configuration of each server for %s',
  (target) => {
    for (const node of nodesOf(3)) {
      const file = join(root, target, node, 'nats-server.conf');
      execFileSync(testServerProgram().path, ['-t', '-c', file], { env, stdio: 'pipe' });
    }
    const { PASSWORD_WEB_SHOP: _, ...without } = env;
    const file = join(root, target, 'n1', 'nats-server.conf');
    expect(() => execFileSync(testServerProgram().path, ['-t', '-c', file], { env: without, stdio: 'pipe' })).toThrow(
      /PASSWORD_WEB_SHOP/,
    );
  },
);

test.runIf(isInstalled('docker-compose', 'version'))('Docker Compose reads its file', () => {
  const options = ['-f', join(root, 'compose/compose.yaml'), 'config', '--format', 'json'];
  const read = JSON.parse(execFileSync('docker-compose', options, { env, encoding: 'utf8' })) as {
    services: Record<string, { image: string; environment: Record<string, string> }>;
  };

  expect(Object.keys(read.services)).toEqual(['n1', 'n2', 'n3']);
  expect(read.services['n2']).toMatchObject({ image: 'nats:2.15.1-alpine', environment: { PASSWORD_LAB: 'aSecret1' } });
});

test.runIf(isInstalled('systemd-analyze', '--version'))('systemd accepts the unit', async () => {
  const unit = join(root, 'systemd/nats-server.service');
  const reported = (() => {
    try {
      return execFileSync('systemd-analyze', ['verify', unit], { encoding: 'utf8', stdio: 'pipe' });
    } catch (error) {
      return String((error as { stderr?: string }).stderr);
    }
  })();

  // The filter below ignores "not executable", because nats-server is not installed at the path that the unit names.
  expect(await readFile(unit, 'utf8')).toMatch(/^KillSignal=SIGUSR2$/m);
  const faults = reported
    .split('\n')
    .filter((line) => line.includes('nats-server.service') && !line.includes('not executable'));
  expect(faults).toEqual([]);
});

/** The fields of the chart `nats` 2.14.2 that Jetlab writes, as its `values.yaml` names them. */
const patches = z
  .array(z.strictObject({ op: z.literal('add'), path: z.string(), value: z.looseObject({}) }))
  .optional();
const added = z.record(z.string(), z.unknown()).optional();
const ChartValues = z.strictObject({
  config: z.strictObject({
    cluster: z.strictObject({ enabled: z.boolean(), replicas: z.int(), merge: added }).optional(),
    gateway: z.strictObject({ enabled: z.boolean(), merge: added }).optional(),
    leafnodes: z.strictObject({ enabled: z.boolean() }).optional(),
    jetstream: z.strictObject({
      enabled: z.boolean(),
      merge: added,
      memoryStore: z.strictObject({ enabled: z.literal(true), maxSize: z.string() }),
      fileStore: z.strictObject({ pvc: z.strictObject({ size: z.string() }) }),
    }),
    merge: z.record(z.string(), z.unknown()),
  }),
  container: z.strictObject({
    image: z.strictObject({ tag: z.string() }),
    env: z.record(z.string(), z.union([z.string(), z.strictObject({ valueFrom: z.looseObject({}) })])),
    patch: patches,
  }),
  podTemplate: z.strictObject({
    topologySpreadConstraints: z.record(z.string(), z.looseObject({ maxSkew: z.int() })),
    merge: z.strictObject({ spec: z.strictObject({ terminationGracePeriodSeconds: z.int() }) }),
    patch: patches,
  }),
  podDisruptionBudget: z.strictObject({ enabled: z.boolean() }),
  service: z.strictObject({ ports: z.strictObject({ gateway: z.strictObject({ enabled: z.boolean() }) }) }).optional(),
  natsBox: z.strictObject({ enabled: z.boolean() }),
  extraResources: z.array(z.looseObject({ kind: z.string() })).optional(),
});

test('the values are fields of the chart, and nats-server accepts what the chart makes of them', async () => {
  const file = join(root, 'helm/values.yaml');
  const { config, extraResources } = ChartValues.parse(parse(await readFile(file, 'utf8')));
  expect(extraResources?.[0]).toMatchObject({ data: { 'additions.conf': 'mqtt { port: 1881 }\n' } });

  // Write the configuration as the chart would, which removes the quotes from values between << and >>.
  const { zz$include, ...merge } = config.merge;
  expect(zz$include).toBe('../nats-additions/additions.conf');
  const conf = join(root, 'helm/nats.conf');
  await writeFile(conf, JSON.stringify(merge).replaceAll(/"<< (.+?) >>"/g, '$1'));
  execFileSync(testServerProgram().path, ['-t', '-c', conf], { env, stdio: 'pipe' });
});

test.runIf(isInstalled('helm', 'version'))('helm reads the values', async () => {
  const chart = join(root, 'chart');
  await mkdir(join(chart, 'templates'), { recursive: true });
  await writeFile(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: nats\nversion: 0.0.1\n');
  await writeFile(join(chart, 'values.schema.json'), JSON.stringify(z.toJSONSchema(ChartValues)));
  await writeFile(join(chart, 'templates/replicas.yaml'), 'replicas: {{ .Values.config.cluster.replicas }}\n');

  const options = ['template', 'nats', chart, '--values', join(root, 'helm/values.yaml')];

  expect(execFileSync('helm', options, { encoding: 'utf8' })).toContain('replicas: 3');
});

test('regions get gateways, and an edge connects to the first region, for every target', async () => {
  const regions = [
    { name: 'east', nodes: 3 as const },
    { name: 'west', nodes: 1 as const },
  ];
  const joined = { ...shape, sites: sitesOf({ regions, edges: ['shop'] }) };
  const addresses = (text: string) => text.match(/nats(-route)?:\/\/[^"]+/g) ?? [];
  const place = { ...env, UPSTREAM_URL: '"nats-leaf://lab:aSecret1@n1:7422"' };

  for (const { path, text } of productionFiles(joined, 'systemd').slice(1)) {
    const file = join(root, `${dirname(path)}-joined.conf`);
    await writeFile(file, text);
    execFileSync(testServerProgram().path, ['-t', '-c', file], { env: place, stdio: 'pipe' });
    // Each server of a region must list four route and gateway addresses in total, because it takes that count as the
    // size of the meta group. n5 is an edge, so it lists none.
    expect(addresses(text), path).toHaveLength(path.startsWith('n5/') ? 0 : 4);
  }
  const files = productionFiles(joined, 'helm');
  // The Helm values have only gateway addresses, because the chart itself writes the routes of a region.
  expect(files.map(({ text }) => addresses(text).length)).toEqual([1, 3, 0]);
  const values = files.map(({ path, text }) => [path, ChartValues.parse(parse(text))]);
  const maps = files.map(({ text }) => /metadata: \{ name: (.+) \}/.exec(text)?.[1]);
  expect(new Set(maps).size, 'releases in one namespace share no ConfigMap').toBe(3);
  expect(values).toMatchObject([
    [
      'values-east.yaml',
      { config: { gateway: { merge: { gateways: [{ name: 'west' }] } }, leafnodes: { enabled: true } } },
    ],
    ['values-west.yaml', { config: { cluster: { replicas: 1, merge: { name: 'west' } } } }],
    ['values-shop.yaml', { config: { jetstream: { merge: { domain: 'shop' } } } }],
  ]);
});
