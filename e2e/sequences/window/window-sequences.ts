import type { NatsConnection } from '@nats-io/transport-node';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import type { Lab } from '../../lab.ts';
import type { App } from '../../pages/app.ts';
import { runSequences, sequenceCount, type Dice } from '../sequence.ts';
import { shownIn, type Shown } from './shown.ts';

/** A window on a lab, and another client of that lab. */
export interface Desk {
  app: App;
  lab: Lab;
  client: NatsConnection;
  /** Goes to a screen without loading the page again, so that the window keeps its state. */
  go(path: string): Promise<void>;
}

export interface WindowArea<World> {
  /** Brings the lab into the state in which a sequence begins. */
  open(desk: Desk, dice: Dice): Promise<World>;
  actions: Record<string, (world: World, dice: Dice) => unknown>;
  /** Compares what the window shows with the servers. It is tried until it passes. */
  check(world: World, shown: Shown): unknown;
  /** Waits for the result of work that the window shows as under way. Such work has its own time limit. */
  checkResult?(world: World): Promise<void>;
  /** Whether `open` needs a new lab. A failure is then reported as it is, and not shrunk. */
  isSingleUse?: true;
}

/** How long the window may differ from the servers on a busy machine. `npm run bench` measures how long it does. */
const AGREE_MS = 20_000;

/** Declares a test for each sequence, so that they run side by side. */
export function testSequences<World extends object>(title: string, area: WindowArea<World>, many: number): void {
  for (let number = 0; number < sequenceCount(1, many); number++) {
    test(`${title}, sequence ${number + 1}`, async ({ app, lab }) => {
      const { page } = app;
      await app.ready();
      const errors: string[] = [];
      page.on('pageerror', (error) => errors.push(String(error.stack)));
      page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
      page.setDefaultTimeout(AGREE_MS);
      const client = await connect({ servers: `127.0.0.1:${lab.firstPort}`, maxReconnectAttempts: -1 });
      // Disposing of the client would drain it, which fails if the last action has killed its node.
      await using _closing = { [Symbol.asyncDispose]: () => client.close() };
      const go = (path: string) =>
        page.evaluate((to) => {
          history.pushState(null, '', to);
          dispatchEvent(new PopStateEvent('popstate'));
        }, path);
      await runSequences(
        {
          actions: area.actions,
          open: async (dice) => ({
            [Symbol.asyncDispose]: async () => {},
            ...(await area.open({ app, lab, client, go }, dice)),
          }),
          async check(world) {
            await expect(async () => area.check(world, await shownIn(page))).toPass({
              timeout: AGREE_MS,
              intervals: [50, 100, 200],
            });
            await area.checkResult?.(world);
            expect(errors, 'errors in the console').toEqual([]);
            expect(
              await page.getByRole('region', { name: 'Notifications' }).locator('[data-tone=down]').allInnerTexts(),
            ).toEqual([]);
          },
        },
        { count: 1, offset: number, shrinks: !area.isSingleUse },
      );
    });
  }
}
