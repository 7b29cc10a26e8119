import { join } from 'node:path';
import { OPEN_ACCESS, shownAccess } from '#broker/cluster/access/model/lab-access.ts';
import { DEFAULT_SIZE, maxReplicas, nodesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { formatLimits } from '#broker/cluster/limits/model/limit-text.ts';
import { DEFAULT_VERSIONS } from '#broker/cluster/server/model/server-version.ts';
import type { InputOf } from '#features/contracts.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import type { LabState } from '../model/lab-state.ts';
import type { LabStateContext } from './context.ts';
import { copyStore } from './copy-stores.ts';
import { currentOf, namesOf, replaceData } from './keep-state.ts';
import { requireDisk } from './lab-stores.ts';
import { describeLoginChange } from './login-change.ts';
import { makeState } from './ready-made/make-state.ts';
import type { ReadyMade } from './ready-made/read-ready-made.ts';
import { settingsOf } from './replace.ts';
import { requireIdle } from './require-idle.ts';
import { untilLed } from './until-led.ts';

/** Replaces the data and the settings of the lab with those of a saved state. */
export async function restoreState(
  context: LabStateContext,
  options: InputOf<'labState.restore'>,
  by: Actor,
): Promise<{ kept: LabState[] }> {
  const { savedStates, work } = context;
  const { state, account, access, versions = DEFAULT_VERSIONS } = savedStates.require(options.id);
  const { name, persistence, size = DEFAULT_SIZE } = state;
  if (!options.keepsBefore) requireConfirmed(options.confirm, name);
  requireIdle(context.hostFor(by), `Restoring “${name}”`);
  return work.run('restore', name, async (signal) => {
    if (options.keepsBefore) await context.lab.memory.requireKept({ stops: 'all', acceptsLoss: options.acceptsLoss });
    await requireDisk(savedStates.dir, `“${name}”`, state.bytes);
    const from = savedStates.unfinishedPath(`next-${state.id}`);
    work.step('copying', state.bytes);
    try {
      // Copy the saved data into a temporary folder while the lab is still running. The lab then stops only for
      // renaming the folders, so the interruption is short.
      for (const node of nodesOf(size)) {
        const onBytes = (more: number) => work.more(more);
        await copyStore(join(savedStates.storesOf(state.id), node), join(from, node), { signal, onBytes });
      }
    } catch (error) {
      await savedStates.clear();
      throw error;
    }
    const after = { persistence, size, versions, account, access, current: currentOf(state, 'saved') };
    return replaceData(
      context,
      { kind: 'labState.restore', by, name },
      {
        name,
        by,
        from,
        after,
        keeps: options.keepsBefore,
        acceptsLoss: options.acceptsLoss || !options.keepsBefore,
        isEmpty: false,
        fill: () => untilLed(context.hostFor(by), namesOf(state.streams)),
      },
    );
  });
}

/** Runs a restore, and reports how it changed the lab's logins and limits, because a saved state includes them. */
export async function reportingLogins<T extends object>(
  context: LabStateContext,
  restore: () => Promise<T>,
): Promise<T & { loginChange: string | null }> {
  const { lab, setup } = context;
  const logins = () =>
    shownAccess(setup.read('account') ?? { mappings: [], roles: [] }, setup.read('access') ?? OPEN_ACCESS);
  const limits = () => formatLimits(setup.read('access')?.limits?.values ?? {});
  const [before, limitsBefore] = [logins(), limits()];
  const done = await restore();
  const limitChange =
    limits() === limitsBefore
      ? null
      : `The state has its own limits: ${limits()}. Before, the lab had ${limitsBefore}.`;
  const loginChange = [describeLoginChange(before, logins()), limitChange].filter(Boolean).join(' ') || null;
  if (loginChange === null) lab.status.notices.dismiss('logins-restored');
  else lab.status.notices.post('logins-restored', loginChange);
  lab.status.publish();
  return { ...done, loginChange };
}

/** Replaces the data of the lab with a ready-made state. */
export async function loadReadyMade(
  context: LabStateContext,
  plan: ReadyMade,
  options: InputOf<'labState.make'>,
  by: Actor,
): Promise<{ kept: LabState[] }> {
  const { savedStates, work } = context;
  const { title: name } = plan.file;
  if (!options.keepsBefore) requireConfirmed(options.confirm, name);
  const host = context.hostFor(by);
  requireIdle(host, `Making “${name}”`);
  return work.run('make', name, async () => {
    if (options.keepsBefore) await context.lab.memory.requireKept({ stops: 'all', acceptsLoss: options.acceptsLoss });
    const { persistence, size, versions, account, access } = settingsOf(context);
    const current = { kind: 'ready-made' as const, id: plan.id, name, since: Date.now() };
    return replaceData(
      context,
      { kind: 'labState.make', by, name },
      {
        name,
        by,
        from: savedStates.unfinishedPath(`next-${plan.id}`),
        // Ready-made states have streams with three replicas. So a lab that allows only one replica is resized to the
        // default size.
        after: {
          persistence,
          versions,
          access,
          current,
          size: maxReplicas(size) === 1 ? DEFAULT_SIZE : size,
          account: { mappings: [], roles: account?.roles ?? [] },
        },
        keeps: options.keepsBefore,
        acceptsLoss: options.acceptsLoss || !options.keepsBefore,
        isEmpty: true,
        fill: () => makeState(host, plan.file, work),
      },
    );
  });
}
