import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { TestCore } from '#core/testing/test-core.ts';
import type { BalanceRow } from '../../model/balance.ts';
import type { Knobs, PlayStatus } from '../../model/status.ts';

export const SHOP = `version: 1
name: shop
placeholders:
  - { name: region, type: enum, values: [eu, us] }
services:
  - { name: warehouse, puts: [KV_prices] }
  - { name: storefront, watches: [KV_prices] }
subjects:
  - { subject: "orders.{region}.created", durability: loss-critical, rate: 40, publishers: [checkout], subscribers: [billing, shipping] }
  - { subject: "orders.{region}.paid", durability: loss-critical, rate: 20, publishers: [checkout], subscribers: [shipping] }
  - { subject: stock.level, rate: 30, publishers: [warehouse], subscribers: [storefront] }
streams:
  - { name: ORDERS, subjects: [orders.>], num_replicas: 3, max_bytes: 100000000 }
  - { name: KV_prices, subjects: [$KV.prices.>], num_replicas: 3, max_msgs_per_subject: 1, allow_rollup_hdrs: true, allow_direct: true, discard: new }
consumers:
  - { stream: ORDERS, durable_name: billing, ack_policy: explicit, filter_subject: orders.*.created }
  - { stream: ORDERS, durable_name: shipping, ack_policy: explicit, filter_subject: orders.*.paid }
`;

/** A test helper that plays a design in a lab, and checks that every reported balance adds up. */
export class PlayedLab {
  readonly #lab: TestCore;
  readonly #status: { value: PlayStatus | null };
  readonly #unbalanced: BalanceRow[] = [];

  private constructor(lab: TestCore) {
    this.#lab = lab;
    this.#status = lab.topic('play.status', null);
    lab.host.watch('play.status', null, (status) =>
      this.#unbalanced.push(...(status?.balance ?? []).filter((row) => !addsUp(row))),
    );
  }

  static async start(lab: TestCore, text: string): Promise<PlayedLab> {
    const played = new PlayedLab(lab);
    await lab.call('play.start', { source: { text } });
    return played;
  }

  get status(): PlayStatus {
    if (this.#status.value === null) throw new Error('Nothing has played');
    return this.#status.value;
  }

  /** The row with this key, from the newest status. */
  row(key: string): BalanceRow {
    const row = this.status.balance.find((item) => item.key === key);
    if (row === undefined)
      throw new Error(`No row ${key} among ${this.status.balance.map((item) => item.key).join(', ')}`);
    return row;
  }

  /** The counts of a row's losses by their causes. */
  losses(key: string): Record<string, number> {
    return Object.fromEntries(this.row(key).losses.map(({ cause, count }) => [cause, count]));
  }

  async until(what: string, is: (status: PlayStatus) => unknown): Promise<void> {
    await until(what, () => Boolean(is(this.status)), { lastSeen: () => this.status });
  }

  /** Waits until a figure of a row has grown by this much. */
  async grows(key: string, figure: 'sent' | 'handled' | 'waiting' | 'lost' | 'twice', by = 5): Promise<void> {
    const before = this.row(key)[figure] ?? 0;
    await this.until(`${by} more ${figure} on ${key}`, () => (this.row(key)[figure] ?? 0) >= before + by);
  }

  async set(name: string, patch: Partial<Knobs>): Promise<void> {
    await this.#lab.call('play.setService', { name, patch });
  }

  async stop(): Promise<PlayStatus> {
    await this.#lab.call('play.stop', null);
    expect(this.#unbalanced).toEqual([]);
    return this.status;
  }
}

/** Lists what Play has left in a workspace: its account in a server configuration, markers, logins and streams. */
export function leftovers(workspace: string): string[] {
  const find = (pattern: string) => globSync(pattern, { cwd: workspace });
  const hasAccount = (file: string) =>
    existsSync(join(workspace, file)) && readFileSync(join(workspace, file), 'utf8').includes('jetlab@play');
  return [
    ...find('**/nats-server.conf').filter(hasAccount),
    ...find('**/play-account'),
    ...find('**/play-*.creds'),
    ...find('**/jetstream/jetlab@play'),
  ];
}

/** Waits until nothing of Play is left in the lab, and all its nodes are ready. */
export async function untilClean(lab: TestCore): Promise<void> {
  await until('nothing is left', () => leftovers(lab.workspace).length === 0, {
    lastSeen: () => leftovers(lab.workspace),
  });
  await lab.waitForLab('all nodes are ready', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
}

function addsUp({ sent, stored, handled, waiting, lost, losses }: BalanceRow): boolean {
  if (sent === null || waiting === null || lost === null) return true;
  return (
    sent === (handled ?? stored ?? 0) + waiting + lost && lost === losses.reduce((sum, { count }) => sum + count, 0)
  );
}
