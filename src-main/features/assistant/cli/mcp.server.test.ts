import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import { assistantOf } from './testing/assistant.ts';

const PROGRAMS = join(import.meta.dirname, '../../../../docs/examples/programs');
const INSPECTOR = (process.env['PATH'] ?? '')
  .split(delimiter)
  .map((folder) => join(folder, 'mcp-inspector'))
  .find((file) => existsSync(file));
const YES = { action: 'accept', content: {} } as const;

interface Rows<Row> {
  rows: Row[];
}

describe('jetlab mcp', () => {
  let lab: CliLab;
  beforeAll(async () => void (lab = await CliLab.make()));
  afterAll(() => lab[Symbol.asyncDispose]());
  const activeFaults = () => lab.json<Injection[]>('fault', 'list');

  test('with --read-only it offers no tool that changes something, and starts no lab', async () => {
    await using reader = await assistantOf(lab, { args: ['--read-only'] });

    const { tools } = await reader.client.listTools();

    expect(tools.map(({ name }) => name)).toContain('why');
    expect(tools.filter(({ annotations }) => !annotations?.readOnlyHint)).toEqual([]);
    await expect(reader.call('publish', { subject: 'a' })).rejects.toThrow('not found');
    expect(await reader.call('status')).toMatchObject({ error: 'lab-not-running' });
  });

  test('an assistant starts the lab, finds the mistake of a program, tries the corrected one and cleans up', async () => {
    await using assistant = await assistantOf(lab, { user: YES });
    const progress: number[] = [];
    const tried = (file: string, more = {}) =>
      assistant.call(
        'try_program',
        { command: [process.execPath, file], folder: PROGRAMS, situations: ['ack-lost'], ...more },
        { onprogress: (reported) => progress.push(reported.progress) },
      );

    const created = await assistant.call('configure', {
      stream: { name: 'LAB_ORDERS', subjects: ['lab.orders.>'], max_age: '1h' },
    });
    expect(created).toMatchObject({ created: 'LAB_ORDERS', lab: expect.stringContaining('started') });
    expect(await assistant.call('show', { name: 'LAB_ORDERS' })).toMatchObject({
      config: { max_age: '1h', num_replicas: 3 },
    });

    expect(await tried('retry-without-id.ts')).toMatchObject({
      outcome: 'fail',
      mistakes: [{ kind: 'retry-without-id', in: ['ack-lost'], count: 1, code: expect.stringContaining('msgID') }],
    });
    expect(progress.length).toBeGreaterThan(1);
    expect(progress).toEqual([...new Set(progress)].toSorted((a, b) => a - b));
    expect(await tried('careful-publisher.ts', { check: 'exit 0' })).toMatchObject({ outcome: 'pass', mistakes: [] });
    expect(assistant.asked).toEqual([
      expect.stringContaining('retry-without-id.ts'),
      expect.stringMatching(/careful-publisher\.ts\s+exit 0/),
    ]);

    const calls = await assistant.call<Rows<{ id: number }>>('calls', {
      program: 'retry-without-id',
      search: 'lose-ack',
    });
    expect(calls.rows[0]).toMatchObject({
      call: 'publish lab.orders.new',
      result: expect.stringMatching(/^stored .* hit by/),
    });
    expect(await assistant.call('calls', { id: calls.rows[0]?.id })).toMatchObject({
      frames: [{ from: 'program' }, { from: 'server' }],
    });

    expect(await assistant.call('trace', { call: calls.rows[0]?.id })).toMatchObject({
      title: expect.stringMatching(/^LAB_ORDERS #/),
      rows: expect.arrayContaining([expect.objectContaining({ span: 'retry-without-id publish lab.orders.new' })]),
    });

    expect(await assistant.call('clean_up')).toMatchObject({ deleted: [{ name: 'LAB_ORDERS' }], notDeleted: [] });
    const { out: stdout } = await lab.run('events', '--json');
    const acts = [...stdout.matchAll(/"actor": ?"(\w+)"/g)].map(([, actor]) => actor);
    expect(new Set(acts)).toEqual(new Set(['assistant']));
    for (const kind of ['lab.start', 'stream.create', 'assistant.run', 'program.lose-ack', 'stream.remove'])
      expect(stdout).toContain(kind);
  });

  test.each([false, true])(
    'only the user lets it delete their stream, and it can be undone (protocol of 2026: %s)',
    async (isModern) => {
      const name = isModern ? 'NEW' : 'OLD';
      await lab.run('up', '--detach');
      await lab.json('stream', 'add', name, '--subjects', `${name}.>`);
      await using refused = await assistantOf(lab, { user: { action: 'decline' }, isModern });
      await using allowed = await assistantOf(lab, { user: YES, isModern });
      await allowed.call('publish', { subject: `${name}.a`, body: 'order {{n}}', count: 3 });
      expect(await allowed.call('read_messages', { stream: name, contains: 'ORDER 2' })).toMatchObject({
        messages: [{ seq: 2 }],
      });

      expect(await refused.call('delete', { name })).toMatchObject({ error: 'not-allowed' });
      expect(await refused.call('configure', { stream: { name, max_msgs: 1 } })).toMatchObject({
        error: 'not-allowed',
      });
      const { undo } = await allowed.call<{ undo: string }>('delete', { name });

      expect(allowed.asked).toEqual([expect.stringContaining(`delete ${name} with 3 messages`)]);
      expect(await allowed.call('undo', { id: undo })).toEqual({ restored: name, messages: 3 });

      // The tool also accepts an id without the prefix `snapshot:`, which is how `jetlab undo` lists it.
      const again = await allowed.call<{ undo: string }>('delete', { name });
      const id = again.undo.replace('snapshot:', '');
      expect(await allowed.call('undo', { id })).toEqual({ restored: name, messages: 3 });
    },
  );

  test('a client that cannot ask gets the reason, and no way round it', async () => {
    await using assistant = await assistantOf(lab);
    const refusal = (words: string) => ({ error: 'not-allowed', help: expect.stringContaining(words) });

    expect(await assistant.call('delete', { name: 'OLD', purge: {} })).toMatchObject(refusal('--allow delete'));
    expect(await assistant.call('publish', { subject: 'OLD.a', count: 5_000 })).toMatchObject(refusal('--allow flood'));
    expect(await assistant.call('publish', { subject: 'OLD.a', headers: { 'Nats-Rollup': 'all' } })).toMatchObject(
      refusal('--allow delete'),
    );
    expect(await assistant.call('publish', { subject: '$JS.API.STREAM.DELETE.OLD', how: 'request' })).toMatchObject(
      refusal('fixed word'),
    );
    expect(await assistant.call('clean_up')).toMatchObject({ deleted: [] });
    expect(await assistant.call('show', { name: 'OLD' })).toMatchObject({ state: { messages: 3 } });
  });

  test('a cancelled call ends its fault and its load, and the end of the session ends the others', async () => {
    const assistant = await assistantOf(lab, { args: ['--allow', 'flood'] });
    const latency = { kind: 'link.latency', target: ['n1', 'n2'], options: { ms: 20 }, for: '5m' };
    const cancel = new AbortController();
    const onprogress = ({ message }: { message?: string | undefined }) => {
      if (message?.startsWith('Set')) cancel.abort();
    };

    await expect(
      assistant.call('fault', { ...latency, measure: 'NEW' }, { signal: cancel.signal, onprogress }),
    ).rejects.toThrow(/abort/i);
    await until(
      'the end of the fault and the load',
      async () => {
        const { rows } = await assistant.call<Rows<{ lastedMs?: number }>>('history', { view: 'events' });
        return rows.filter(({ lastedMs }) => lastedMs !== undefined).length >= 2 && (await activeFaults()).length === 0;
      },
      ASKED,
    );
    await assistant.call('fault', { ...latency, background: true });
    expect(await activeFaults()).toMatchObject([{ by: 'assistant' }]);
    await assistant.client.close();

    await until('the end of the fault', async () => (await activeFaults()).length === 0, ASKED);
  });

  test.skipIf(INSPECTOR === undefined)(
    'the official inspector lists the tools and prompts, and calls one',
    async () => {
      const { command, args, env } = lab.commandOf('mcp');
      const inspect = async (...words: string[]): Promise<unknown> => {
        const all = ['--cli', command, ...args, '-e', `JETLAB_WORKSPACE=${lab.workspace}`, '--method', ...words];
        return JSON.parse(
          (await promisify(execFile)(INSPECTOR ?? '', all, { env: { ...env, HOME: lab.workspace } })).stdout,
        );
      };

      expect(await inspect('tools/list', '--strict')).toMatchObject({
        tools: expect.arrayContaining([expect.objectContaining({ name: 'fault' })]),
      });
      expect(
        await inspect('prompts/get', '--prompt-name', 'stuck_consumer', '--prompt-args', 'consumer=OLD/a'),
      ).toMatchObject({
        messages: [{ content: { text: expect.stringContaining('OLD/a') } }],
      });
      expect(await inspect('tools/call', '--tool-name', 'show', '--tool-arg', 'name=OLD')).toMatchObject({
        structuredContent: { state: { messages: 3 } },
      });
    },
  );
});
