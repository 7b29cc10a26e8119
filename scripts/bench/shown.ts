import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { openBrowser } from './open-browser.ts';
import { spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const SETTLE_MS = 8_000;

/**
 * Measures how fast the page shows two events. For a kill, it is the time from the start of the command until the
 * node's card says Down. For an election, it is the time from the server's timestamp until a card says leader. A
 * MutationObserver in the page watches the node cards.
 */
export async function shown({ rounds }: { rounds: number }): Promise<object> {
  using folder = tempFolder('jetlab-shown-');
  await using browser = await openBrowser();
  const down: number[] = [];
  const elected: number[] = [];
  await using lab = await WebLab.start(folder.path);
  let groups: RaftGroup[] = [];
  const events: TimelineEvent[] = [];
  lab.control.watch('raft.groups', null, (value) => (groups = value));
  lab.control.follow('timeline.live', null, ({ items }) => void events.push(...items));
  await lab.control.call('stream.create', {
    name: 'SHOWN',
    subjects: ['shown'],
    retention: 'limits',
    storage: 'file',
    num_replicas: 3,
    max_age: 0,
    max_bytes: -1,
  });
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page
    .getByRole('button', { name: /^Show roles for SHOWN/ })
    .last()
    .click();
  await watchCards(page);
  const leader = (): string | null => groups.find((group) => group.id === 'stream/SHOWN')?.leader ?? null;

  // Lets page and servers finish their startup work first, as they have when a user kills a node.
  await delay(SETTLE_MS);
  for (let round = 0; round < rounds; round++) {
    const node = await until('SHOWN has a leader', leader, { withinMs: 20_000 });
    await cardSays(page, node, 'leader of SHOWN');
    const killedAt = Date.now();
    await lab.control.call('node.kill', { node });
    down.push((await cardSays(page, node, 'Down', killedAt)) - killedAt);

    const isElection = (event: TimelineEvent): boolean =>
      event.kind === 'leader.elected' && event.group === 'stream/SHOWN' && event.at > killedAt;
    const election = await until('the election is reported', () => events.find(isElection) ?? null, {
      withinMs: 30_000,
    });
    const next = await until('SHOWN has a new leader', () => (leader() === node ? null : leader()), {
      withinMs: 20_000,
    });
    elected.push((await cardSays(page, next, 'leader of SHOWN', killedAt)) - election.at);

    await lab.control.call('node.start', { node });
    await until(`${node} is ready again`, () => stateOf(lab, node) === 'ready', { withinMs: 30_000 });
  }
  return {
    unit: 'ms',
    killToShownDown: { ...spread(down, 0), wanted: '≤ 100' },
    electionToShown: { ...spread(elected, 0), wanted: 'median ≤ 250' },
  };
}

function stateOf(lab: WebLab, node: string): string | undefined {
  return lab.snapshot.nodes.find((candidate) => candidate.name === node)?.state.at;
}

/** Records each change of a node card's accessible name, with its time. */
async function watchCards(page: Page): Promise<void> {
  await page.evaluate(() => {
    const log: { at: number; label: string }[] = [];
    const last = new Map<string, string>();
    const record = (): void => {
      for (const card of document.querySelectorAll('[role="group"][aria-label^="n"]')) {
        const label = card.getAttribute('aria-label') ?? '';
        const node = label.slice(0, 2);
        if (last.get(node) !== label) log.push({ at: Date.now(), label });
        last.set(node, label);
      }
    };
    record();
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, attributes: true });
    Object.assign(window, { cardLog: log });
  });
}

/**
 * Waits until the label of the node's card contains `words` at or after `since`. Returns that time in milliseconds
 * since the epoch.
 */
async function cardSays(page: Page, node: string, words: string, since = 0): Promise<number> {
  const found = await page.waitForFunction(
    ([name, wanted, from]) => {
      const log = (window as unknown as { cardLog: { at: number; label: string }[] }).cardLog;
      return log.find(({ at, label }) => at >= from && label.startsWith(`${name},`) && label.includes(wanted))?.at;
    },
    [node, words, since] as const,
    { timeout: 30_000 },
  );
  return Number(await found.jsonValue());
}
