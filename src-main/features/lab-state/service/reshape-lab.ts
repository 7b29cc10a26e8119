import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { maxReplicas, nodesOf, formatShape, type LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { untilReplicated } from '#broker/cluster/member/index.ts';
import { inAccount } from '#features/cluster/service/in-account.ts';
import { requireMemory } from '#features/cluster/service/require-memory.ts';
import { restartInTurn } from '#features/cluster/service/restart-in-turn.ts';
import { removeFolder } from '#features/cluster/service/storage.ts';
import type { InputOf } from '#features/contracts.ts';
import type { TimelineAction } from '#features/event/service/with-timeline.ts';
import type { Resized } from '../model/resized.ts';
import type { LabStateContext } from './context.ts';
import { replaceData } from './keep-state.ts';
import { requireDisk } from './lab-stores.ts';
import { StreamMove } from './move-streams.ts';
import { isOn, settingsOf } from './replace.ts';
import { requireIdle } from './require-idle.ts';
import type { LabSettings } from './swap.ts';
import { untilLed } from './until-led.ts';

/** The name of the folder that holds the backups of the streams while they move to a lab of another shape. */
export const MOVING = 'moving';

type MoveOptions = Omit<InputOf<'lab.resize'>, 'size'>;

/** Gives the lab another number of nodes or other sites, and moves its streams there. */
export async function reshapeLab(
  context: LabStateContext,
  { size: shape, ...options }: MoveOptions & { size: LabShape },
  by: Actor,
): Promise<Resized> {
  const before = settingsOf(context);
  if (isDeepStrictEqual(shape, before.size)) return { kept: [], emptied: [], left: [], lost: [] };
  const [now, then] = [before.size, shape].map((item) => nodesOf(item).length);
  requireMemory(then ?? 0, (then ?? 0) - (isOn(context.lab) ? (now ?? 0) : 0));
  const name = formatShape(shape);
  requireIdle(context.hostFor(by), `A lab of ${name}`);
  return moveStreams(
    context,
    { kind: 'lab.resize', by, size: shape },
    { ...options, name, after: { ...before, size: shape } },
  );
}

/** Restarts the lab with other settings and empty storage, and then restores its streams. */
export async function moveStreams(
  context: LabStateContext,
  action: TimelineAction,
  { name, after, keepReplicas = [], acceptsLoss }: { name: string; after: LabSettings } & MoveOptions,
): Promise<Resized> {
  const { lab, savedStates, work } = context;
  const { by } = action;
  const before = settingsOf(context);
  return work.run('resize', name, async (signal) => {
    await using parts = new AsyncDisposableStack();
    const dir = join(savedStates.dir, MOVING);
    await requireDiskForMove(context, name, before.size, after.size);
    parts.defer(() => removeFolder(dir));
    const accounts = [LAB_ACCOUNT, ...(before.access?.tenants ?? []).map(({ name }) => name)];
    const moves = accounts.map((account) => ({ account, move: parts.use(new StreamMove(join(dir, account), work)) }));
    const unpack = async (storage: 'file' | 'memory'): Promise<void> => {
      for (const { account, move } of moves) {
        const isThere = account === LAB_ACCOUNT || after.access?.tenants.some(({ name }) => name === account);
        const unchanged = account === LAB_ACCOUNT ? keepReplicas : [];
        if (isThere)
          await inAccount(lab.run, account, (at) => move.unpack(at, before.size, after.size, unchanged, storage));
      }
    };
    const replicate = () => untilReplicated({ cluster: lab.run.cluster, shape: () => after.size });
    let unreplicated: string[] = [];
    await lab.start(by);
    await lab.memory.requireKept({ stops: 'move', acceptsLoss });
    // Clients are blocked, because anything that they publish or ack after a stream's snapshot would be missing in the
    // restored stream.
    const kept = await lab.clientBlock.during(async () => {
      for (const { account, move } of moves) await inAccount(lab.run, account, (at) => move.pack(at, signal));
      return replaceData(context, action, {
        name,
        by,
        from: savedStates.unfinishedPath('next-size'),
        keeps: true,
        // The move has its own backups. What the earlier lab loses matters only for its saved state.
        acceptsLoss: true,
        after: { ...after, current: null },
        isEmpty: true,
        fill: async () => {
          await untilLed(context.hostFor(by), []);
          await unpack('file');
          // Before the streams in memory, which a restart would empty.
          while (moves.some(({ move }) => move.needsRestart)) {
            await replicate();
            await restartInTurn(lab, { change: {}, before: {}, by, acceptsLoss: true }, () => undefined);
            await untilLed(context.hostFor(by), []);
            await unpack('file');
          }
          await unpack('memory');
          unreplicated = await replicate();
        },
      });
    });
    const of = (which: 'emptied' | 'left' | 'lost' | 'recopied' | 'rewound' | 'unplaced') =>
      moves.flatMap(({ move }) => move[which]);
    return {
      ...kept,
      emptied: of('emptied'),
      left: of('left'),
      lost: of('lost'),
      recopied: of('recopied'),
      rewound: of('rewound'),
      unplaced: of('unplaced'),
      ...(unreplicated.length > 0 && { unreplicated }),
    };
  });
}

/**
 * Throws if the disk has too little free space to move the streams. A move needs room for one backup of each stream,
 * and for each of its new replicas.
 */
async function requireDiskForMove(context: LabStateContext, name: string, from: LabShape, to: LabShape): Promise<void> {
  const { stores, savedStates } = context;
  const perCopy = (await stores.measure(stores.persistence)).bytes / maxReplicas(from);
  await requireDisk(
    savedStates.dir,
    `The change to “${name}”`,
    Math.round(perCopy * (1 + Math.min(3, maxReplicas(to)))),
  );
}
