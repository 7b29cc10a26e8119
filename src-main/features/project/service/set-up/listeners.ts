import { isDeepStrictEqual } from 'node:util';
import {
  describeExposure,
  describeListener,
  isOpen,
  needsRestart,
  type ListenerName,
} from '#features/listener/model/state.ts';
import { listenersOf } from '../../model/lab-listeners.ts';
import type { SetUpContext } from './context.ts';
import { restartLoss } from './restart-loss.ts';
import { plainChange } from './set-up-run.ts';

/**
 * Opens and closes the lab's WebSocket, MQTT and network listeners as the project says. If the project has never named
 * a listener, it stays open or closed as the user has set it.
 */
export async function setUpListeners(context: SetUpContext, names: readonly ListenerName[]): Promise<void> {
  const { project, record } = context;
  for (const name of names) {
    const isNamed = project.lab[name] !== undefined;
    if (isNamed) record.setItem(name, true);
    if (record.items.includes(name) && (await setUpListener(context, name))) record.setItem(name, isNamed);
  }
}

/** @returns whether the listener is now as the project says */
async function setUpListener(context: SetUpContext, name: ListenerName): Promise<boolean> {
  const { host, project, run, settings, access } = context;
  const [before, wanted] = [settings().listeners, listenersOf(project.lab)];
  if (isDeepStrictEqual(before[name], wanted[name])) return true;
  const source = project.sourceOf('lab', name);
  const next = { ...before, [name]: wanted[name] };
  // Extra origins and the network listener admit outside clients, so merely opening a project's folder must not set
  // them.
  const letsOthersIn = name === 'network' ? isOpen(next, name) : typeof project.lab[name] === 'object';
  if (letsOthersIn && !access.mayConfigureServers(source.file)) return false;
  const { question, acceptsLoss } = await restartLoss(context, needsRestart(before, next) ? 'in-turn' : null);
  // A lab without streams counts as new. Its WebSocket origins are only the defaults, so the project's origins replace
  // them without `--apply`.
  const isNew = !isOpen(before, name) || (name === 'websocket' && isOpen(next, name) && context.streams.size === 0);
  const does = isNew && question === null ? 'create' : 'update';
  const fields = [{ field: name, from: describeListener(before, name), to: describeListener(next, name) }];
  return run.offer(plainChange({ kind: 'setting', name, does, ...source }, { fields, question }), async () => {
    await host.call('listener.write', { [name]: wanted[name], acceptsLoss });
    if (name === 'network')
      run.remark(next.network ? describeExposure(next.network.address) : 'The lab is now closed to the network.');
    if (name === 'mqtt') for (const problem of (await host.call('listener.problems', null)).mqtt) run.remark(problem);
    return `the ${name} listener, ${describeListener(next, name)}`;
  });
}
