import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { test } from 'vitest';
import { hasPython } from '#broker/testing/has-python.ts';
import type { CliLab } from '#cli/testing/run-cli.ts';
import { accusations, commandOf, programsLab, tryProgram } from './testing/programs.ts';

/**
 * With `JETLAB_TRIALS=all`, each program goes through all situations once. Otherwise it goes through the default
 * situations three times.
 */
const isWhole = process.env['JETLAB_TRIALS'] === 'all';
const ROUNDS = isWhole ? [1] : [1, 2, 3];

/**
 * Each program with the mistake that the trial must find; `null` for a correct program. The trial may find further
 * mistakes in a careless program.
 */
const PROGRAMS: [file: string, mistake: string | null][] = [
  ['careful-publisher.ts', null],
  ['pipelined-publisher.ts', null],
  ['careful-worker.ts', null],
  ['careful_publisher.py', null],
  ['careful_worker.py', null],
  ['retry-without-id.ts', 'ack-lost: retry-without-id'],
  ['new-id-each-try.ts', 'ack-lost: retry-with-new-id'],
  ['no-backoff.ts', 'no-responders: retry-at-once'],
  ['no-reconnect.ts', 'cut: no-reconnect'],
  ['ignores-refusals.ts', 'no-responders: refusal-ignored'],
  ['ack-before-work.ts', 'crash: ack-before-work'],
  ['works-twice.ts', 'redelivery: work-repeated'],
  ['fire_and_forget.py', 'publish-lost: no-ack-asked'],
  ['ends_on_error.py', 'ack-lost: ended'],
  ['never_acks.py', 'steady: never-acks'],
];
const runs = ROUNDS.flatMap((round) => PROGRAMS.map(([file, mistake]) => ({ file, mistake, round })));

test.for(runs)('$file, round $round', { timeout: 1_800_000 }, async ({ file, mistake }, { expect, skip }) => {
  skip(file.endsWith('.py') && !hasPython('nats'), 'the Python client is not installed');
  await using lab = await programsLab();

  const report = await tryProgram(lab, ...(isWhole ? ['--all'] : []), '--', ...commandOf(file));

  const reported = JSON.stringify(report.situations.map(({ id, mistakes, unknown }) => ({ id, mistakes, unknown })));
  console.log(
    `${file}: ${Math.round((report.endedAt - report.startedAt) / 1_000)} s; ${accusations(report).join(', ') || report.outcome}`,
  );
  if (mistake === null)
    expect({ code: report.code, accused: accusations(report) }, reported).toEqual({ code: 0, accused: [] });
  else
    expect({ code: report.code, accused: accusations(report) }, reported).toEqual({
      code: 10,
      accused: expect.arrayContaining([mistake]),
    });

  // Check the report's figures against the streams. Duplicates can be counted by payload: every order has a different
  // payload, and its invoice has the same payload as the order.
  const { orders, invoices } = await readStreams(lab);
  const sum = (figure: 'lost' | 'storedTwice' | 'handledTwice') =>
    report.situations.reduce((all, { verdict }) => all + (verdict?.[figure] ?? 0), 0);
  const twice = (bodies: string[]) =>
    [...Map.groupBy(bodies, (body) => body).values()].filter(({ length }) => length > 1).length;
  expect(sum('storedTwice') + sum('handledTwice'), reported).toBe(twice(orders) + twice(invoices));
  if (invoices.length === 0) return;
  const done = orders.slice(0, orders.indexOf(invoices.at(-1) ?? ''));
  expect(sum('lost'), reported).toBe(done.filter((order) => !invoices.includes(order)).length);
});

async function readStreams({ firstPort }: CliLab): Promise<{ orders: string[]; invoices: string[] }> {
  const nc = await connect({ servers: `127.0.0.1:${firstPort}` });
  const read = async (stream: string) => {
    const { state } = await (await jetstreamManager(nc, { timeout: 60_000 })).streams.info(stream);
    const bodies: string[] = [];
    if (state.messages === 0) return bodies;
    for await (const message of await (await jetstream(nc, { timeout: 60_000 }).consumers.get(stream)).consume()) {
      if (bodies.push(message.string()) === state.messages) break;
    }
    return bodies;
  };
  try {
    return { orders: await read('LAB_ORDERS'), invoices: await read('LAB_INVOICES') };
  } finally {
    await nc.close();
  }
}
