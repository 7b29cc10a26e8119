import { describe, expect, test } from 'vitest';
import { startTestCluster } from '#broker/testing/index.ts';
import { OTHER_CLIENTS, PRESENT_CLIENT } from './testing/drivers.ts';
import { commandsOf, compareWithOwnLog } from './testing/generated-program.ts';

const COMMANDS = 300;

describe.each([PRESENT_CLIENT, ...OTHER_CLIENTS].map((driver, seed) => ({ ...driver, seed })))(
  '$client',
  ({ isHere, build, seed }) => {
    test.skipIf(!isHere)(
      'each call of a generated program is in the log once, also across a killed node',
      async () => {
        await using lab = await startTestCluster({ elections: 'quick' });
        const built = build(lab.dir);

        const steady = await compareWithOwnLog(lab, built, {
          name: 'A',
          commands: await commandsOf('A', seed + 10, COMMANDS),
        });
        const killed = await compareWithOwnLog(lab, built, {
          name: 'B',
          commands: await commandsOf('B', seed + 20, COMMANDS),
          killAt: 100 + seed,
        });

        expect(steady).toBeGreaterThanOrEqual(COMMANDS);
        expect(killed).toBeGreaterThan(COMMANDS / 2);
      },
      240_000,
    );
  },
);
