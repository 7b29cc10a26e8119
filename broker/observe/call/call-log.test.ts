import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { serverFrame } from '#broker/cluster/link/handshake/websocket-frames.ts';
import type { Direction } from '#broker/cluster/link/index.ts';
import { MAX_CALLS_PER_SECOND } from './pace.ts';
import { FedPrograms, message } from './testing/fed-programs.ts';

afterEach(() => void vi.useRealTimers());

const INBOX = 'SUB _INBOX.a.* 1\r\n';

/** One call: its frames, and the row that it must give. */
type Exchange = { frames: [Direction, string][]; row: string };

const payload = fc.oneof(fc.string(), fc.constantFrom('\r\nPUB a 2\r\nno\r\n', 'größe\n', 'x'.repeat(9_000)));
const exchange: fc.Arbitrary<(n: number) => Exchange> = fc.tuple(fc.nat(5), payload).map(([kind, body]) => (n) => {
  const [inbox, ack] = [`_INBOX.a.${n}`, `$JS.ACK.S.c.2.${n}.${n}.1.0`];
  const asks = (subject: string, answer: string, row: string, headers?: string): Exchange => ({
    frames: [
      ['up', message('PUB', `${subject} ${inbox}`, body, '\r\nTrace: 1')],
      ['down', message('MSG', `${inbox} 1`, answer, headers)],
    ],
    row,
  });
  const delivery = (answer: string, result: string): Exchange => ({
    frames: [
      ['down', message('MSG', `größe.${n} 2 ${ack}`, body)],
      ['up', `PING\r\n${message('PUB', ack, answer)}`],
    ],
    row: `handle S #${n}: ${result}`,
  });
  const error = '{"error":{"code":400,"err_code":10065,"description":"overlap"}}';
  return [
    asks(`s.${n}`, `{"stream":"S","seq":${n}}`, `publish s.${n}: stored S #${n}`),
    asks(`q.${n}`, body, `request q.${n}: answered`),
    asks(`q.${n}`, '', `request q.${n}: no responders 503`, ' 503'),
    asks(`$JS.API.STREAM.CREATE.S${n}`, error, `create stream S${n}: error 10065 overlap`),
    delivery('+ACK', 'acked'),
    delivery('-NAK {"delay":300000000}', 'nak 300 ms'),
  ][kind] as Exchange;
});

function piecesOf(bytes: Buffer, cuts: readonly number[]): Buffer[] {
  const places = [0, ...cuts.map((cut) => cut % (bytes.length + 1)).toSorted((a, b) => a - b), bytes.length];
  return places.slice(1).flatMap((end, i) => (end === places[i] ? [] : [bytes.subarray(places[i], end)]));
}

/** A client's WebSocket frame: that of a server, with a masking key. */
function masked(data: Buffer): Buffer {
  const [frame, key] = [serverFrame(data), [7, 99, 200, 31]];
  const head = Buffer.from(frame.subarray(0, frame.length - data.length));
  head[1] = (head[1] ?? 0) | 0x80;
  return Buffer.concat([head, Buffer.from(key), data.map((byte, at) => byte ^ (key[at % 4] ?? 0))]);
}

test.each(['nats', 'websocket'] as const)(
  '%s: any cuts of the same bytes give the same rows, and the bytes pass',
  async (protocol) => {
    const cuts = fc.array(fc.nat(), { maxLength: 6 });
    await fc.assert(
      fc.property(fc.array(fc.tuple(exchange, cuts, cuts), { maxLength: 12 }), async (all) => {
        const lab = new FedPrograms();
        const client = lab.connect('api', protocol);
        const inbox = Buffer.from(INBOX);
        const fed: Record<Direction, Buffer[]> = { up: [protocol === 'nats' ? inbox : masked(inbox)], down: [] };
        client.up(Buffer.concat(fed.up));
        const rows = all.map(([make, inner, outer], n) => {
          const { frames, row } = make(n + 1);
          for (const [direction, text] of frames) {
            const wrap = direction === 'up' ? masked : serverFrame;
            const bytes =
              protocol === 'nats' ? Buffer.from(text) : Buffer.concat(piecesOf(Buffer.from(text), inner).map(wrap));
            for (const piece of piecesOf(bytes, outer)) client.feed(direction, piece);
            fed[direction].push(bytes);
          }
          return row;
        });

        expect((await lab.rows()).slice(1)).toEqual(rows);
        expect(client.passed('up').equals(Buffer.concat(fed.up))).toBe(true);
        expect(client.passed('down').equals(Buffer.concat(fed.down))).toBe(true);
      }),
    );
  },
);

test.each(['nats', 'websocket'] as const)(
  '%s: bytes that are no protocol pass unchanged, and break nothing',
  async (protocol) => {
    const word = fc.constantFrom(
      'PUB',
      'HPUB',
      'MSG',
      'HMSG',
      'SUB',
      'UNSUB',
      '-ERR',
      'NATS/1.0',
      '503',
      '0',
      '2',
      '12',
      '-1',
      '1e3',
      '{',
      '\r\n',
      '\r\n\r\n',
      '$JS.ACK.',
      '$JS.API.CONSUMER.MSG.NEXT',
      '$KV.',
      '$O.a.M.',
    );
    const bytes = fc.oneof(
      fc.uint8Array().map((all) => Buffer.from(all)),
      fc.array(word, { maxLength: 30 }).map((words) => Buffer.from(words.join(' '))),
    );
    const logged = vi.spyOn(process.stderr, 'write');
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.constantFrom<Direction>('up', 'down'), bytes)), async (chunks) => {
        const lab = new FedPrograms();
        const client = lab.connect('odd', protocol);

        for (const [direction, chunk] of chunks) if (chunk.length > 0) client.feed(direction, chunk);

        for (const way of ['up', 'down'] as const)
          expect(client.passed(way)).toEqual(
            Buffer.concat(chunks.flatMap(([direction, chunk]) => (direction === way ? [chunk] : []))),
          );
        for (const { id } of await lab.calls({ all: true })) expect(await lab.programs.calls.detail(id)).not.toBeNull();
        expect((await lab.programs.calls.overview()).programs).toHaveLength(1);
      }),
    );
    expect(logged).not.toHaveBeenCalled();
    logged.mockRestore();
  },
);

test('a flood pushes out its own oldest messages, not its start or the errors of a quiet program', async () => {
  const lab = new FedPrograms();
  lab.programs.configure({ isOn: true, megabytes: 1 });
  const [quiet, loud] = [lab.connect('quiet'), lab.connect('loud')];
  quiet.up(INBOX + message('PUB', 'q _INBOX.a.1'));
  quiet.down(message('MSG', '_INBOX.a.1 1', '', ' 503'));
  loud.up('SUB news 1\r\n');

  for (let n = 0; n < 10_000; n++) loud.up(message('PUB', `flood.${n}`, 'x'.repeat(500)));

  const { bytes, programs } = await lab.programs.calls.overview();
  expect(bytes).toBeGreaterThan(0.8 * 1024 ** 2);
  expect(bytes).toBeLessThanOrEqual(1024 ** 2);
  expect(programs).toMatchObject([
    { name: 'loud', droppedUntil: expect.any(Number) },
    { name: 'quiet', droppedUntil: null },
  ]);
  expect(await lab.rows({ program: 'quiet', errors: true })).toEqual(['request q: no responders 503']);
  const kept = await lab.calls({ program: 'loud' });
  expect(kept.slice(0, 2)).toMatchObject([{ operation: 'connect' }, { operation: 'subscribe' }]);
  const [oldest] = kept.slice(2);
  expect(kept.slice(2).map(({ subject }) => subject)).toEqual(
    kept.slice(2).map((_, at, all) => `flood.${10_000 - all.length + at}`),
  );
  expect((await lab.programs.calls.detail(oldest?.id ?? 0))?.frames).toMatchObject([
    { line: `PUB ${oldest?.subject} 500` },
  ]);
});

test('lists with more filters than it remembers, also at once, each have their own calls', async () => {
  const step = fc.record({ subjects: fc.array(fc.nat(11)), filters: fc.array(fc.nat(11)) });
  await fc.assert(
    fc.asyncProperty(fc.array(step), async (steps) => {
      const fed = new FedPrograms();
      const program = fed.connect('shop');
      const published: number[] = [];
      for (const { subjects, filters } of steps) {
        program.up(subjects.map((n) => message('PUB', `s.${n}`)).join(''));
        published.push(...subjects);

        const lists = await Promise.all(filters.map((n) => fed.calls({ subject: `s.${n}` })));

        expect(lists.map((calls) => calls.map(({ subject }) => subject))).toEqual(
          filters.map((n) => published.filter((own) => own === n).map(() => `s.${n}`)),
        );
      }
    }),
    { numRuns: 30 },
  );
});

test('steps back for a connection that is too fast, counts what it skips, and goes on afterwards', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const lab = new FedPrograms();
  lab.programs.watch('counts');
  const [fast, other] = [lab.connect('fast'), lab.connect('other')];
  fast.up(INBOX + message('PUB', 'open _INBOX.a.1'));

  fast.up(message('PUB', 'flood').repeat(MAX_CALLS_PER_SECOND + 498));
  fast.down(message('MSG', '_INBOX.a.1 1'));
  other.up(message('PUB', 'meanwhile'));
  vi.advanceTimersByTime(200);
  fast.up(message('PUB', 'later'));

  expect((await lab.rows()).slice(-3)).toEqual([
    'skipped n1: 500 messages not recorded they came too fast',
    'publish meanwhile: sent',
    'publish later: sent',
  ]);
  expect(await lab.calls({ subject: 'open' })).toMatchObject([{ outcome: 'unknown' }]);
  expect(lab.programs.programs()[0]?.total).toMatchObject({ published: MAX_CALLS_PER_SECOND + 500, answered: 1 });
  expect((await lab.programs.ledger(0)).wholeSince).toBeGreaterThan(Date.now() - 201);
  lab.programs.watch('none');
});

test('a ledger has each message at any rate, also while the log is off', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const lab = new FedPrograms();
  lab.programs.configure({ isOn: false, megabytes: 1 });
  const client = lab.connect('fast');
  lab.programs.watch('ledger');

  client.up(message('PUB', 'flood').repeat(2 * MAX_CALLS_PER_SECOND));

  expect((await lab.programs.ledger(0)).sent).toHaveLength(2 * MAX_CALLS_PER_SECOND);
  expect(await lab.programs.calls.overview()).toMatchObject({ bytes: 0, programs: [{ calls: 0 }] });
  lab.programs.watch('none');
});

test('the ledger from the log is that which a watch holds', async () => {
  const ledgers = await Promise.all(
    (['none', 'ledger'] as const).map(async (watch) => {
      const lab = new FedPrograms();
      lab.programs.watch(watch);
      const client = lab.connect('api');
      client.up(INBOX);
      for (const [n, make] of (await fc.sample(exchange, { seed: 1, numRuns: 60 })).entries())
        for (const [direction, text] of make(n + 1).frames) client.feed(direction, text);
      const { sent, taken } = await lab.programs.ledger(0);
      lab.programs.watch('none');
      const timeless = { at: 0, answeredAt: 0, repliedAt: 0 };
      return [...sent, ...taken].map((entry) => ({
        ...entry,
        ...timeless,
        ...(entry.size > 4_096 && { gist: null, marks: null, fields: null }),
      }));
    }),
  );

  expect(ledgers[0]?.length).toBeGreaterThan(40);
  expect(ledgers[0]).toEqual(ledgers[1]);
});

test('says "no program received it" only if it would have seen that', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const lab = new FedPrograms();
  lab.programs.calls.noteStreams([{ name: 'S', account: null, subjects: ['stored'], createdAt: 0 }]);
  const [sender, a, b] = [lab.connect('sender'), lab.connect('a'), lab.connect('b')];
  const tick = (subject: string, body: string, receivers: (typeof a)[] = [], as = subject) => {
    sender.up(message('PUB', subject, body));
    for (const receiver of receivers) receiver.down(message('MSG', `${as} 1`, body));
    vi.advanceTimersByTime(2_000);
  };

  tick('tick', 'same');
  for (const receiver of [a, b]) receiver.up('SUB tick 1\r\n');
  tick('tick', 'same', [a, b]);
  tick('old', 'a long payload', [a], 'tick');
  tick('stored', 'x');
  const encrypted = lab.connect(null, 'tls');
  tick('hidden', 'x');
  encrypted.close();

  expect(await lab.rows({ kind: 'publish' })).toEqual([
    'publish tick: no program received it',
    'publish tick: received by a and 1 more',
    'publish old: sent',
    'publish stored: sent for S, asks for no ack',
    'publish hidden: sent',
  ]);
});

test('judges a publish by the streams of its own account, and by the mappings', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const lab = new FedPrograms();
  const taker = (name: string | null, account: string | null, subject: string) => ({
    name,
    account,
    subjects: [subject],
    createdAt: 0,
  });
  lab.programs.calls.noteStreams([taker(null, null, 'old'), taker('A1', 'A', 'a'), taker('B1', 'B', 'b')]);
  const client = lab.connect('api');
  client.down('INFO {"connect_info":true,"remote_account":"B"}\r\n');

  for (const subject of ['old', 'a', 'b']) client.up(message('PUB', subject));
  vi.advanceTimersByTime(2_000);

  expect(await lab.rows({ kind: 'publish' })).toEqual([
    'publish old: sent',
    'publish a: no program received it',
    'publish b: sent for B1, asks for no ack',
  ]);
});

test('names the mistakes of the latest run, and tells a timer from an info for each message', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const lab = new FedPrograms();
  const info = JSON.stringify({ stream_name: 'S', name: 'c', config: { durable_name: 'c', ack_policy: 'explicit' } });
  const run = async (first: number, pauseMs: number) => {
    const client = lab.connect('worker');
    client.up(INBOX);
    for (let n = first; n < first + 6; n++) {
      const ack = `$JS.ACK.S.c.1.${n}.${n}.1.0`;
      client.down(message('MSG', `a 2 ${ack}`));
      client.up(message('PUB', ack));
      vi.advanceTimersByTime(pauseMs);
      client.up(message('PUB', `$JS.API.CONSUMER.INFO.S.c _INBOX.a.${n}`));
      client.down(message('MSG', `_INBOX.a.${n} 1`, info));
      vi.advanceTimersByTime(500);
    }
    client.close();
    vi.advanceTimersByTime(2_000);
    return (await lab.programs.calls.overview()).mistakes.map(({ kind }) => kind);
  };

  expect(await run(1, 1)).toEqual(['info-per-message']);
  expect(await run(7, 500)).toEqual([]);
});

test('masks secret headers, also of stored messages, and keeps the start of a payload', async () => {
  const lab = new FedPrograms();
  const client = lab.connect('api');
  const headers = '\r\nAuthorization: Bearer hush\r\nx-api-key:hush\r\nAuthor: Ann\r\nSet-Cookie: hush';
  const stored = JSON.stringify({ message: { seq: 1, hdrs: btoa(`NATS/1.0${headers}\r\n\r\n`) } });

  client.up(message('PUB', 'a', 'x'.repeat(5_000), headers));
  client.up(message('PUB', '$JS.API.STREAM.MSG.GET.S _INBOX.a.1', '{"seq":1}'));
  client.down(message('MSG', '_INBOX.a.1 1', stored));

  const [publish, get] = await Promise.all((await lab.calls()).slice(1).map(({ id }) => lab.programs.calls.detail(id)));
  const shown = 'NATS/1.0\r\nAuthorization: ***********\r\nx-api-key:****\r\nAuthor: Ann\r\nSet-Cookie: ****\r\n\r\n';
  expect(publish?.frames).toMatchObject([{ headers: shown, size: 5_000, payload: btoa('x'.repeat(4_096)) }]);
  expect(atob(JSON.parse(atob(get?.frames[1]?.payload ?? '')).message.hdrs)).toBe(shown);
  expect(await lab.calls({ search: 'hush' })).toEqual([]);
  expect(client.passed('up').toString()).toContain('Bearer hush');
});
