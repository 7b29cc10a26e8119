import { z } from 'zod';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Call } from '../call.ts';
import { lossOfMemory } from '../losses.ts';
import { firstValue, withMocks } from '../mock-host.ts';
import { addedByOthers } from '../own-writes.ts';
import { runJetlab } from '../run-jetlab.ts';
import { shownName } from '../session.ts';
import { badInput, tool } from '../tool.ts';
import { unless } from '../unless.ts';

export const cleanUp = tool({
  name: 'clean_up',
  title: 'Clean up',
  description:
    'Ends your faults and mocks, and deletes the streams, consumers and buckets that you created with configure in this session. It touches nothing of the user: messages and keys that you wrote into their streams and buckets stay, and so does a stream or bucket of yours to which others have added.',
  input: z.strictObject({
    keep: z
      .array(z.string())
      .default([])
      .describe('what the user wants to keep: STREAM with its consumers, STREAM/CONSUMER, kv/BUCKET'),
    stop_lab: z.boolean().default(false).describe('also stop the lab, if this session has started it'),
  }),
  does: 'changes',
  async run({ keep, stop_lab: stopsLab }, call) {
    const { session } = call;
    const isStopped = stopsLab && session.hasStartedLab;
    const effect = isStopped && (await session.isLabRunning()) ? await lossOfMemory(call, 'all') : null;
    if (effect !== null) call.agree({ kind: 'delete', act: 'stop the lab', effect });
    const cleared = await session.clearFaults();
    const kept = keep.map((name) => name.replace(/^kv\//, 'KV_'));
    // Refuse the call if a name in the list of assets to keep matches nothing. Otherwise a misspelt name would delete
    // what the user wanted to keep.
    const strange = kept.find(
      (item) => ![...session.made.keys()].some((name) => name === item || streamOf(name) === item),
    );
    if (strange !== undefined)
      throw badInput(
        'clean_up',
        `you have not created ${strange}; you have created: ${[...session.made.keys()].map(shownName).join(', ') || 'nothing'}`,
      );
    const isKept = (name: string) =>
      kept.some((item) => item === name || item === streamOf(name) || streamOf(item) === name);
    const stoppedMocks = await stopOwnMocks(call);
    const results = [];
    // A stream is deleted before its consumers, so that its snapshot includes them.
    for (const name of [...session.made.keys()].filter((item) => !isKept(item))) {
      call.signal.throwIfAborted();
      call.progress(`Deleting ${name}`);
      const result = await removeOwn(call, name).catch((error: unknown) => ({
        name,
        left: toErrorData(error, 'clean_up').message,
      }));
      if (result === null || !('left' in result)) session.made.delete(name);
      if (result !== null) results.push(result);
    }
    if (isStopped) {
      await unless('lab-not-running', runJetlab(['down', '--workspace', session.cli.workspaceDir]));
      session.hasStartedLab = false;
    }
    return {
      cleared,
      stoppedMocks: stoppedMocks.length > 0 ? stoppedMocks : undefined,
      deleted: results.filter((result) => !('left' in result)),
      notDeleted: results.filter((result) => 'left' in result),
      kept: keep,
      labStopped: stopsLab ? isStopped || 'No: this session has not started it.' : undefined,
    };
  },
});

/** Stops the mocks that the assistant has started, and returns their paths. */
async function stopOwnMocks(call: Call): Promise<string[]> {
  const { session } = call;
  if (session.mocks.size === 0 || !(await session.isLabRunning())) return [];
  const host = withMocks((await call.lab()).host);
  const running = await firstValue<{ id: string; file: string }[]>(host, 'mock.running');
  const own = running.filter(({ id }) => session.mocks.has(id));
  for (const { id, file } of own) {
    await host.call('mock.stop', { id });
    await call.note('run', `mock ${file}`, `The assistant has stopped the mock ${file}.`);
  }
  return own.map(({ file }) => file);
}

function streamOf(name: string): string {
  return name.split('/')[0] ?? name;
}

/**
 * Deletes an asset that the assistant has created. Returns `null` if the asset no longer exists, or if another client
 * has recreated it.
 */
async function removeOwn(call: Call, name: string) {
  const { session } = call;
  const { host } = await call.lab();
  const [stream = '', consumer] = name.split('/');
  const of = await unless('stream-not-found', host.call('stream.get', { name: stream }));
  if (of === null) return null;
  if (consumer === undefined) {
    if (!session.owns(name, of.created)) return null;
    const added = await addedByOthers(call, name);
    if (added !== null && !session.allowed.has('delete'))
      return { name: shownName(name), left: `Others have added ${added}. Use delete, which asks the user.` };
    const { messages, snapshot } = await host.call('stream.remove', { name, confirm: name });
    return {
      name: shownName(name),
      messages,
      addedByOthers: added ?? undefined,
      undo: snapshot && `snapshot:${snapshot}`,
    };
  }
  const now = await unless('consumer-not-found', host.call('consumer.get', { stream, name: consumer }));
  if (now === null || !session.owns(name, now.created)) return null;
  if ((await host.call('consumer.losses', { stream, change: { kind: 'remove', name: consumer } })) !== null)
    return { name, left: `Without it, ${stream} would delete messages. Use delete, which asks the user.` };
  await host.call('consumer.remove', { stream, name: consumer, confirm: consumer });
  return { name };
}
