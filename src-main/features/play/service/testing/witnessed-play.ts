import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore } from '#core/testing/test-core.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { BalanceRow } from '../../model/balance.ts';
import type { PlayStatus } from '../../model/status.ts';
import { CLIENT_LOG, type Seen } from './client-log.ts';
import { PlayedLab } from './played-lab.ts';
import { Witness, type Figures } from './witness.ts';

/** The seeds of the random designs. `JETLAB_TEST_SEED=… JETLAB_SITUATIONS=1` runs one. */
export const SEEDS = Array.from(
  { length: Number(process.env['JETLAB_SITUATIONS'] ?? 3) },
  (_, at) => Number(process.env['JETLAB_TEST_SEED'] ?? 1) + at,
);

/** What a test knows of its design. */
interface Known {
  /** The readers that are stopped at the end. */
  stopped: readonly string[];
  /** The subject patterns of a consumer, or with `null` those of the stream that no consumer takes. */
  dueOn(stream: string, consumer: string | null): string[];
}

/** Starts a lab whose stand-ins log what their clients publish and receive. */
export function labWithClientLog(): Promise<TestCore> {
  const standIns = join(import.meta.dirname, 'logged-stand-ins.ts');
  return TestCore.ready({ elections: 'quick', entries: { ...TEST_ENTRIES, standIns } });
}

/**
 * Plays a design beside a `Witness`, which is connected to n1.
 *
 * @param silent the design with a service `witness`, and with the rate 0, so that the witness misses nothing
 */
export async function playWitnessed(lab: TestCore, silent: string) {
  const logFile = join(lab.workspace, 'clients.log');
  writeFileSync(logFile, '');
  process.env[CLIENT_LOG] = logFile;
  const play = await PlayedLab.start(lab, silent);
  await play.set('witness', { isOwnProgram: true });
  const connect = (node: string) => lab.connect([node], { user: 'play-witness', pass: 'play-witness' });
  const [connection, ...others] = await Promise.all([connect('n1'), connect('n2'), connect('n3')]);
  const witness = await Witness.listen(connection, others, logFile);
  await Promise.all(others.map((other) => other.close()));
  let expected: (Figures & { key: string })[] = [];

  return {
    play,
    connection,

    /** Waits until the stand-ins have sent so many more messages. */
    async sendMore(count: number): Promise<void> {
      const sent = () => play.status.services.reduce((sum, service) => sum + (service.sent ?? 0), 0);
      const before = sent();
      await play.until('more messages', () => sent() > before + count);
    },

    /** Waits until all that can be handled is handled, and the witness has the figures of the balance. */
    async untilAgreed({ stopped, dueOn }: Known): Promise<void> {
      const isRead = ({ readers: [name = ''] }: BalanceRow) => !stopped.includes(name);
      // A delivery whose ack was lost comes again, so the figures are final only when no consumer waits for an ack.
      const isSettled = ({ through, waiting }: BalanceRow): boolean => {
        if (through.kind !== 'stream' || through.consumer === null) return waiting === 0;
        const { consumers = [] } = play.status.streams.find(({ name }) => name === through.stream) ?? {};
        return waiting === 0 && consumers.find(({ name }) => name === through.consumer)?.waitingForAck === 0;
      };
      let unheard: readonly Seen[] = [];
      const agree = async (): Promise<boolean> => {
        if (!play.status.balance.filter(isRead).every(isSettled)) return false;
        const evidence = await witness.evidence();
        const witnessed = ({ through, subjects, readers }: BalanceRow): Promise<Figures> | Figures => {
          if (through.kind === 'core') return evidence.core(toPattern(subjects[0] ?? ''), readers);
          const consumer = through.kind === 'stream' ? through.consumer : null;
          return evidence.stream(through.stream, consumer, dueOn(through.stream, consumer));
        };
        expected = await Promise.all(
          play.status.balance.map(async (row) => ({ key: row.key, ...(await witnessed(row)) })),
        );
        ({ unheard } = evidence);
        return isDeepStrictEqual(figuresOf(play.status), expected);
      };
      const lastSeen = () => ({
        differences: figuresOf(play.status)
          .map((row, at) => ({ row, expected: expected[at] }))
          .filter((pair) => !isDeepStrictEqual(pair.row, pair.expected)),
        unheard: unheard.map(({ subject }) => subject),
        streams: play.status.streams,
        design: silent,
      });
      await until('the witness agrees', agree, { everyMs: 500, lastSeen });
    },

    /** Stops Play, and expects the final balance to be the agreed one. */
    async stop(): Promise<PlayStatus> {
      await connection.close();
      const ended = await play.stop();
      expect(ended).toMatchObject({ failure: null, refusedEdit: null, unchecked: [] });
      expect(figuresOf(ended)).toEqual(expected);
      return ended;
    },
  };
}

function figuresOf({ balance }: PlayStatus): (Figures & { key: string })[] {
  return balance.map(({ key, sent, stored, handled, waiting, lost, twice }) => ({
    key,
    sent,
    stored,
    handled,
    waiting,
    lost,
    twice,
  }));
}
