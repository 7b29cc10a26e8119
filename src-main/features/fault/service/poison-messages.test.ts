import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { FaultProof, Injection } from '#broker/cluster/fault/model/fault.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { AppLog } from '#platform/workspace/app-log.ts';
import { Workspace } from '#platform/workspace/workspace.ts';
import { PoisonMessages } from './poison-messages.ts';
import { POISON_MESSAGES_KEY } from './store-keys.ts';

const look = (state: FaultProof['state']): FaultProof => ({ state, evidence: '', at: null, tookMs: null });

const set: Injection = {
  id: 'a1',
  recipe: { kind: 'consumer.poison', stream: 'ORDERS', consumer: 'billing' },
  title: 'ORDERS/billing: a poison message',
  resolved: ['ORDERS/billing'],
  nodes: [],
  by: 'app',
  startedAt: 1_000,
  boundMs: 60_000,
  proof: look('pending'),
  endedAt: null,
  endedBy: null,
  healed: null,
  undo: 'heals',
  facts: { sequence: 7 },
};

test('keeps the record of a poison message until the message is proved to be removed', () => {
  using folder = tempFolder();
  const workspace = Workspace.open(folder.path);
  const poison = new PoisonMessages({ store: workspace.lab, log: new AppLog(join(folder.path, 'host.log')) });
  const ended = { ...set, endedAt: 2_000, endedBy: 'you' } as const;
  const onRecord = () => workspace.lab.read(POISON_MESSAGES_KEY);

  poison.changed(set);
  expect(onRecord()).toEqual([{ stream: 'ORDERS', sequence: 7, mark: 'a1' }]);
  poison.changed({ ...ended, healed: look('pending') });
  poison.changed({ ...ended, healed: look('unproved') });
  expect(onRecord()).toHaveLength(1);
  poison.changed({ ...ended, healed: look('proved') });

  expect(onRecord()).toEqual([]);
  workspace.close();
});
