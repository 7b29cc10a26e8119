import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';

const ORDERS = fileURLToPath(new URL('../../../../resources/designs/orders.yaml', import.meta.url));
const PLAN = `# The shop
version: 1
name: shop
subjects:
  - { subject: orders.client.made, durability: loss-critical } # from the till
  - subject: orders.client.paid
    durability: loss-critical
    subscribers: [billing]
  - { subject: "a:b,c%" }
`;
const RULES = 'form: domain.version.entity.event\nwords: { client: customer }\nexcept: ["a:b,c%"]\n';

test('checks designs against the rules of a team, reports them for services, and mends them', async () => {
  await using lab = await CliLab.make();
  const dir = join(lab.workspace, 'repo', 'plans');
  mkdirSync(dir, { recursive: true });
  mkdirSync(join(lab.workspace, 'repo', '.git'));
  const [file, rules] = [join(dir, 'shop.yaml'), join(lab.workspace, 'repo', 'jetlab.rules.yaml')];
  writeFileSync(file, PLAN);
  writeFileSync(rules, RULES);
  const broken = join(lab.workspace, 'broken.rules.yaml');
  writeFileSync(broken, 'case: kebab-case\ncolour: red\n');

  const [plain, without, github, sarif, unreadable, odd] = await Promise.all([
    lab.run('design', 'lint', file),
    lab.run('design', 'lint', file, '--no-rules'),
    lab.run('design', 'lint', file, '--as', 'github'),
    lab.run('design', 'lint', file, '--as', 'sarif'),
    lab.run('design', 'lint', file, '--rules', broken),
    lab.run('design', 'lint', file, '--as', 'xml'),
  ]);

  expect(plain.code).toBe(10);
  expect(plain.out).toContain(
    ':5:5: error 2 subjects, such as orders.client.made, have client, but the word is customer. Possible fixes: Rename client to customer everywhere;',
  );
  expect(without.out).not.toContain('house-');
  expect(github.code).toBe(10);
  expect(github.out).toMatch(
    /^::error file=.+plans\/shop\.yaml,line=5,col=5,title=house-version::2 subjects, such as /m,
  );
  expect(github.out).toContain('::a:b,c%25 has only one token.');
  expect(unreadable).toMatchObject({ code: 1, out: '' });
  expect(unreadable.err).toContain('Line 2, column 1: the field colour does not exist here');
  expect(odd.code).toBe(2);

  // Check the fields that the SARIF 2.1.0 schema and GitHub's code scanning require.
  const report = JSON.parse(sarif.out) as SarifReport;
  const [run, ...others] = report.runs;
  expect(report.version).toBe('2.1.0');
  expect(others).toEqual([]);
  expect(run?.tool.driver.name).toBe('Jetlab');
  expect(run?.results.length).toBeGreaterThan(2);
  for (const { ruleId, ruleIndex, level, message, locations } of run?.results ?? []) {
    expect(run?.tool.driver.rules[ruleIndex]?.id).toBe(ruleId);
    expect(['none', 'note', 'warning', 'error']).toContain(level);
    expect(message.text).not.toBe('');
    const [{ physicalLocation }] = locations;
    expect(URL.canParse(physicalLocation.artifactLocation.uri, 'file:///')).toBe(true);
    expect(physicalLocation.region.startLine).toBeGreaterThan(0);
    expect(physicalLocation.region.startColumn).toBeGreaterThan(0);
  }

  const corrected = await lab.run('design', 'lint', file, '--fix');
  expect(corrected.out).not.toContain('house-');
  expect(readFileSync(file, 'utf8')).toContain(
    '# The shop\nversion: 1\nname: shop\nsubjects:\n  - { subject: orders.v1.customer.made, durability: loss-critical } # from the till\n',
  );
});

test('proposes streams for a design, and writes the chosen ones into its file', async () => {
  await using lab = await CliLab.make();
  const file = join(lab.workspace, 'shop.yaml');
  writeFileSync(file, PLAN.replace('"a:b,c%"', 'logs.written, durability: loss-tolerant'));

  const [printed, data] = await Promise.all([
    lab.run('design', 'advise', file),
    lab.run('design', 'advise', file, '--json'),
  ]);
  const written = await lab.run('design', 'advise', file, '--write');
  const again = await lab.run('design', 'advise', file);

  expect(printed).toMatchObject({ code: 0, err: '' });
  expect(printed.out).toContain('2 subjects need a stream, 1 can do without.\n');
  expect(printed.out).toContain('ORDERS  orders.>, 7 days, R3\n');
  expect(JSON.parse(data.out)).toMatchObject({
    stored: 2,
    written: null,
    proposals: [{ id: 'balanced', streams: [{ config: { name: 'ORDERS', subjects: ['orders.>'] } }] }],
  });
  expect(Object.keys(JSON.parse(data.out).proposals[0].streams[0]).join(' ')).toBe(
    'config way subjects perSecond disk reasons',
  );
  expect(written.out).toContain(`Wrote these streams into ${file}.`);
  expect(readFileSync(file, 'utf8')).toContain('  - stream: ORDERS\n    durable_name: billing\n');
  expect(again.out).toContain('The design has these streams already.');
});

test('tells who can reach whose subjects, and asks a server of its own', async () => {
  await using lab = await CliLab.make();

  const tried = await lab.run('design', 'isolation', ORDERS, '--try', '--strict');

  expect(tried.code).toBe(10);
  expect(tried.out).toContain(
    '! checkout can write orders.{region}.{orderId}.paid of billing, because its permissions have orders.>.\n    server: yes. ',
  );
  expect(tried.out).not.toContain('server: no.');
  expect(tried.out).toContain('3 roles, 6 pairs: 3 apart, 0 as planned, 3 with more than planned.');
});

interface SarifReport {
  version: string;
  runs: {
    tool: { driver: { name: string; rules: { id: string }[] } };
    results: {
      ruleId: string;
      ruleIndex: number;
      level: string;
      message: { text: string };
      locations: [
        {
          physicalLocation: {
            artifactLocation: { uri: string };
            region: { startLine: number; startColumn: number };
          };
        },
      ];
    }[];
  }[];
}

test('reviews a change against a revision of git, and compares the environments of a design', async () => {
  await using lab = await CliLab.make();
  const file = join(lab.workspace, 'shop.yaml');
  const inRepository = (command: string) => lab.shell(`cd "${lab.workspace}" && ${command}`);
  const streams =
    'environments: [{ name: dev }]\nstreams: [{ name: O, subjects: [orders.>], environments: { dev: { max_age: 1h } } }]\n';
  writeFileSync(file, PLAN + streams);
  await inRepository(
    'git init -q && git add shop.yaml && git -c user.name=a -c user.email=a@example.com commit -qm one',
  );
  writeFileSync(file, (PLAN + streams).replace('[orders.>]', '[orders.*.made]'));

  const broken = await inRepository('jetlab design review HEAD:shop.yaml shop.yaml');
  const page = await inRepository('jetlab design review HEAD:shop.yaml shop.yaml --as markdown --fail-on never');
  const missing = await inRepository('jetlab design review nowhere:shop.yaml shop.yaml');
  const same = await lab.run('design', 'review', file, file);
  const environments = await lab.run('design', 'environments', file, `${file}:dev`);

  expect(broken).toMatchObject({
    code: 10,
    out: expect.stringContaining('No stream stores it any more. It was in O.'),
  });
  expect(same).toMatchObject({ code: 0, out: 'Nothing changes for clients or clusters.\n' });
  expect(page).toMatchObject({ code: 0, out: expect.stringContaining('### What breaks') });
  expect(missing).toMatchObject({ code: 1, err: expect.stringContaining('git cannot show it') });
  expect(environments).toMatchObject({ code: 10, out: expect.stringMatching(/max_age +0 +1h/) });
});
