import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { shellWord } from '#basics/text/shell-word.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { linkProject } from '#platform/workspace/project-folder.ts';
import { accusations, commandOf, programsLab, tryProgram } from './testing/programs.ts';

let lab: CliLab;
beforeAll(async () => void (lab = await programsLab()));
afterAll(() => lab[Symbol.asyncDispose]());

const shaped = (...words: string[]) => [
  '--',
  process.execPath,
  join(import.meta.dirname, 'testing/shaped-program.ts'),
  ...words,
];
const nodeLine = (script: string, ...words: string[]) =>
  [process.execPath, '-e', script, ...words].map(shellWord).join(' ');

/**
 * Tries a program until Jetlab has matched its results to its inputs. A worker on a busy machine can fall behind and
 * hold several inputs. If its results repeat no id, Jetlab then rightly gives no verdict.
 */
function tryUntilMatched(...args: string[]) {
  return until('a trial whose results are matched', async () => {
    const report = await tryProgram(lab, ...args);
    const unknown = report.situations.flatMap((situation) => situation.unknown);
    return unknown.some((text) => text.includes('the program handles several at once')) ? null : report;
  });
}

test.each([
  { shape: 'idle', says: 'Give --drive a command that makes it work' },
  {
    shape: 'no-stream',
    says: "No stream takes nowhere.new, and no service answers there. Make a stream: jetlab stream add NOWHERE --subjects 'nowhere.>'",
  },
])('does not pass a program that is $shape, and says what it needs', async ({ shape, says }) => {
  expect(await lab.run('try', '--patience', '2s', ...shaped(shape))).toMatchObject({
    code: 12,
    out: expect.stringContaining(says),
  });
});

test('does not pass a worker until it accepts its messages and a check sees its work', async () => {
  const redelivery = (...options: string[]) => lab.run('try', '--only', 'redelivery', ...options, ...shaped('strict'));
  expect(await redelivery()).toMatchObject({
    code: 12,
    out: expect.stringMatching(/rejected \d+ messages?\. Give --payload/),
  });

  await lab.json('pub', 'strict.new', '{"id":"order-1","total":12}');
  const unseen = await redelivery();
  expect(unseen).toMatchObject({ code: 12, out: expect.stringMatching(/redelivery +unknown +yes +– +0 +– +\? /) });
  expect(unseen.out).toMatch(/made from strict #\d+.*strict has one replica.*Give --check/s);

  const countsDeliveries = nodeLine(`
    const inputs = fs.readFileSync(0, 'utf8').trim().split('\\n').map((line) => JSON.parse(line));
    const twice = inputs.find(({ deliveries }) => deliveries > 1);
    if (twice) console.log('charged twice: ' + JSON.parse(twice.payload).total);
    process.exitCode = twice ? 1 : 0;`);
  expect(await redelivery('--check', countsDeliveries)).toMatchObject({
    code: 10,
    out: expect.stringContaining('charged twice: 12'),
  });
  expect(await redelivery('--check', 'exit 0')).toMatchObject({
    code: 0,
    out: expect.stringContaining('Your check passed'),
  });
  expect(await redelivery('--check', 'exit 3')).toMatchObject({
    code: 12,
    out: expect.stringContaining('it must end with 0 or 1'),
  });
});

test('takes the payload from the schema of a project, and the check from its settings', async () => {
  await using own = await CliLab.make();
  const schema = {
    type: 'object',
    required: ['id', 'total'],
    properties: { id: { type: 'string' }, total: { type: 'number' } },
  };
  const project = {
    jetlab: 'project',
    schemas: [{ subject: 'strict.>', file: 'order.json' }],
    try: { check: 'exit 0' },
  };
  writeFileSync(join(own.workspace, 'order.json'), JSON.stringify(schema));
  writeFileSync(join(own.workspace, 'jetlab.yaml'), JSON.stringify(project));
  linkProject(own.workspace, join(own.workspace, 'jetlab.yaml'));
  await own.run('up', '--detach', '--ephemeral');

  const checked = await tryProgram(own, '--only', 'redelivery', ...shaped('strict'));
  const unchecked = await tryProgram(own, '--only', 'redelivery', '--no-check', ...shaped('strict'));

  expect(checked).toMatchObject({
    code: 0,
    notes: expect.arrayContaining([expect.stringContaining('the schema in order.json')]),
  });
  expect(unchecked).toMatchObject({
    code: 12,
    situations: [{}, { checks: { 'handled-twice': { result: 'not-checked' } } }],
  });
});

test('drives an HTTP service, and counts a failure as lost only if its caller misses it', async () => {
  const address = join(lab.workspace, 'address');
  const call = (then: string) =>
    nodeLine(`fetch(fs.readFileSync(process.argv[1]) + '/' + process.env.JETLAB_ID).then(${then})`, address);
  const drive = (then: string) =>
    tryProgram(lab, '--only', 'publish-lost', '--patience', '4s', '--drive', call(then), ...shaped('http', address));

  expect(await drive('({ ok }) => process.exit(ok ? 0 : 1)')).toMatchObject({ code: 0, fed: [] });
  expect(accusations(await drive('() => process.exit(0)'))).toEqual(['publish-lost: not-sent-again']);
});

test.each([
  { shape: 'http', flaw: 'none', accused: [] },
  { shape: 'outbox', flaw: 'none', accused: [] },
  { shape: 'outbox', flaw: 'marks-first', accused: ['crash: not-sent-after-crash'] },
  { shape: 'outbox', flaw: 'new-id', accused: ['crash: retry-with-new-id'] },
])('kills a driven $shape with the flaw $flaw', async ({ shape, flaw, accused }) => {
  const address = join(lab.workspace, `${shape}-${flaw}`);
  const call = nodeLine(
    "fetch(fs.readFileSync(process.argv[1]) + '/' + process.env.JETLAB_ID).then(({ ok }) => process.exit(ok ? 0 : 1))",
    address,
  );

  const report = await tryProgram(lab, '--only', 'crash', '--drive', call, ...shaped(shape, address, flaw));

  expect({ code: report.code, accused: accusations(report) }, JSON.stringify(report)).toEqual({
    code: accused.length > 0 ? 10 : 0,
    accused,
  });
});

test('does not pass a worker that stores a report of the failure in place of its result', async () => {
  expect(await lab.run('try', '--only', 'publish-lost', ...shaped('dead-letters', 'report'))).toMatchObject({
    code: 12,
    out: expect.stringContaining('LAB_ORDERS has a message that is no copy of the input'),
  });
});

test.each([
  { words: ['claimer'], only: 'ack-lost' },
  { words: ['lines', 'careless'], only: 'crash' },
])('does not pass a $words, which drops results that only some inputs have', async ({ words, only }) => {
  expect(await lab.run('try', '--only', only, ...shaped(...words))).toMatchObject({
    code: 12,
    out: expect.stringContaining('its inputs do not all get the same results'),
  });
});

test('does not accuse a pipeline whose later stage cannot read the messages of Jetlab', async () => {
  expect(
    await lab.run('try', '--only', 'steady', '--payload', '{"id":"{{uuid}}"}', ...shaped('strict-pipeline')),
  ).toMatchObject({
    code: 12,
    out: expect.stringContaining('give --feed the subject of its first'),
  });
});

test('does not pass a service that changes a counter after a lost ack, until a check sees the value', async () => {
  const ackLost = (...options: string[]) => lab.run('try', '--only', 'ack-lost', ...options, ...shaped('numbering'));

  expect(await ackLost()).toMatchObject({
    code: 12,
    out: expect.stringContaining('an update of $KV.numbers.invoices was stored without an ack'),
  });
  expect(await ackLost('--check', 'exit 0')).toMatchObject({ code: 0 });
});

test('says that the crash of a publisher without callers is not proved', async () => {
  const report = await tryProgram(lab, '--only', 'publish-lost,crash', '--', ...commandOf('careful-publisher.ts'));

  expect(report).toMatchObject({ code: 0, notProved: ['What it does in crash.'] });
});

test.each(['pulling', 'pushed'])('feeds the idle worker %s, which ran before the trial', async (shape) => {
  const [, node = '', ...words] = shaped(shape);
  const child = spawn(node, words, { env: { NATS_URL: `nats://127.0.0.1:${lab.firstPort}` } });
  using _ = { [Symbol.dispose]: () => void child.kill() };
  const isWaiting = async () =>
    (await lab.json<ConsumerSummary[]>('consumers')).some(
      ({ stream, figures }) => stream === shape && (figures.num_waiting > 0 || figures.push_bound),
    );
  await until('the worker waits for messages', isWaiting, ASKED);

  const report = await tryProgram(lab, '--only', 'delivery-lost', '--client', shape);

  expect(report, JSON.stringify(report)).toMatchObject({ code: 0, fed: [`${shape}.>`] });
});

test.each([
  { words: ['forgetful'], only: 'redelivery,crash', accused: ['crash: work-repeated'] },
  { words: ['filter'], only: 'redelivery,crash', accused: [] },
  { words: ['filter'], only: 'delivery-lost', accused: [] },
  { words: ['lines', 'careful'], only: 'crash', accused: [] },
  { words: ['batcher'], only: 'publish-lost', accused: ['publish-lost: not-sent-again'] },
  { words: ['summary', 'careful'], only: 'publish-lost,redelivery', accused: [] },
  { words: ['summary', 'careless'], only: 'redelivery', accused: ['redelivery: work-repeated'] },
  { words: ['service'], only: 'node-killed', accused: [] },
  { words: ['reserver', 'honest'], only: 'publish-lost', accused: [] },
  { words: ['reserver', 'silent'], only: 'publish-lost', accused: ['publish-lost: not-sent-again'] },
  { words: ['watermark'], only: 'delivery-lost', accused: ['delivery-lost: acked-without-result'] },
  { words: ['cached-revision'], only: 'ack-lost', accused: ['ack-lost: acked-without-result'] },
  { words: ['watcher'], only: 'delivery-lost', accused: [] },
  { words: ['counter'], only: 'redelivery', accused: ['redelivery: update-repeated'] },
  { words: ['tally', 'careful'], only: 'ack-lost,publish-lost', accused: [] },
  { words: ['tally', 'careless'], only: 'ack-lost,publish-lost', accused: ['ack-lost: update-repeated'] },
  { words: ['stock', 'careful'], only: 'ack-lost,publish-lost', accused: [] },
  { words: ['stock', 'careless'], only: 'ack-lost', accused: ['ack-lost: update-repeated'] },
  { words: ['marker'], only: 'crash', accused: ['crash: update-repeated'] },
  { words: ['notifier', 'careful'], only: 'ack-lost,publish-lost,crash', accused: [] },
  { words: ['notifier', 'careless'], only: 'publish-lost', accused: ['publish-lost: not-sent-again'] },
  {
    words: ['shortcut'],
    only: 'ack-lost,crash',
    accused: ['ack-lost: acked-without-result', 'crash: acked-without-result'],
  },
  { words: ['audited'], only: 'ack-lost,publish-lost', accused: ['publish-lost: no-ack-asked'] },
  { words: ['impatient'], only: 'delivery-lost', accused: ['delivery-lost: acked-without-result'] },
  { words: ['ephemeral', 'all', 'none'], only: 'redelivery,crash', accused: [] },
  { words: ['ephemeral', 'all', 'new-id'], only: 'redelivery,crash', accused: ['crash: work-repeated'] },
  { words: ['ephemeral', 'new', 'none'], only: 'crash', accused: ['crash: never-delivered-again'] },
  { words: ['hasty', 'lab.orders.started'], only: 'crash', accused: ['crash: ack-before-work'] },
  { words: ['hasty', 'lab.invoices.started'], only: 'crash', accused: ['crash: ack-before-work'] },
  { words: ['thumbnails', 'careful'], only: 'ack-lost,publish-lost,redelivery', accused: [] },
  { words: ['thumbnails', 'new-name'], only: 'redelivery', accused: ['redelivery: work-repeated'] },
  { words: ['thumbnails', 'careless'], only: 'ack-lost', accused: ['ack-lost: acked-without-result'] },
  { words: ['uploader'], only: 'ack-lost,publish-lost', accused: [] },
  { words: ['dead-letters', 'copy'], only: 'ack-lost,publish-lost', accused: [] },
  { words: ['brief'], only: 'publish-lost', accused: ['publish-lost: not-sent-again'] },
  { words: ['pipeline', 'careful'], only: 'redelivery', accused: [] },
  { words: ['pipeline', 'careless'], only: 'redelivery', accused: ['redelivery: work-repeated'] },
  { words: ['lease', 'careful'], only: 'publish-lost,holder-stalled', accused: [] },
  { words: ['lease', 'blind'], only: 'holder-stalled', accused: ['holder-stalled: lease-overwritten'] },
])('judges a $words in $only', async ({ words, only, accused }) => {
  const report = await tryUntilMatched('--only', only, ...shaped(...words));

  expect({ code: report.code, accused: accusations(report) }, JSON.stringify(report)).toEqual({
    code: accused.length > 0 ? 10 : 0,
    accused,
  });
  expect(report.situations.filter(({ outcome }) => outcome === 'skipped')).toEqual([]);
});
