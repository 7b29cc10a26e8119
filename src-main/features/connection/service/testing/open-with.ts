import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '#broker/testing/index.ts';
import { TestCore, testWorkspace } from '#core/testing/test-core.ts';
import type { Host, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';

/**
 * Starts a test host whose home folder has these `nats` CLI contexts. An object is written to its context file as JSON,
 * a string or Buffer unchanged.
 */
export async function openWith(
  contexts: Record<string, object | string | Buffer>,
  options: { startsLab?: boolean } = {},
): Promise<TestCore> {
  const { path: home, remove } = testWorkspace();
  const folder = join(home, '.config/nats/context');
  mkdirSync(folder, { recursive: true });
  for (const [name, fields] of Object.entries(contexts)) {
    writeFileSync(
      join(folder, `${name}.json`),
      typeof fields === 'string' || Buffer.isBuffer(fields) ? fields : JSON.stringify(fields),
    );
  }
  const env = { ...process.env, HOME: home, XDG_CONFIG_HOME: '' };
  return (await TestCore.open({ startsLab: false, ...options, env })).alsoRemoving(remove);
}

/** Allows changes through these contexts, as a user does in the window. */
export async function allowChanges(lab: TestCore, ...names: string[]): Promise<void> {
  for (const name of names)
    await lab.call('connection.setMayChange', { id: `context/${name}`, mayChange: true, confirm: name });
}

/** The first value of a topic that matches the predicate. */
export async function valueOf<K extends TopicName>(
  host: Host,
  name: K,
  params: ParamsOf<K>,
  fits: (value: ValueOf<K>) => boolean,
): Promise<ValueOf<K>> {
  let last: ValueOf<K> | undefined;
  const stop = host.watch(name, params, (value) => (last = value));
  try {
    return await until(name, () => (last !== undefined && fits(last) ? { value: last } : null), {
      lastSeen: () => last,
    }).then(({ value }) => value);
  } finally {
    stop();
  }
}
