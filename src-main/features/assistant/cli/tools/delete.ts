import { z } from 'zod';
import { formatCountOf } from '#basics/text/count.ts';
import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import { valueOf, type Lab } from '#cli/lab.ts';
import { describeLosses } from '#features/consumer/model/retained.ts';
import { parseAsset } from '#features/diagnosis/cli/parse-asset.ts';
import { Purge } from '#features/stream/model/stream.ts';
import type { Call } from '../call.ts';
import { clearFault } from '../clear-fault.ts';
import { addedByOthers, trackWrites } from '../own-writes.ts';
import { badInput, tool } from '../tool.ts';
import { unless } from '../unless.ts';

export const remove = tool({
  name: 'delete',
  title: 'Delete',
  description:
    'Deletes a stream, consumer or bucket; with purge only messages of a stream; with key one key or object. Asks the user, unless you created it in this session and nobody else has added to it. The answer has an id for undo where that is possible.',
  input: z.strictObject({
    name: z.string().describe('STREAM, STREAM/CONSUMER, kv/BUCKET or object/BUCKET'),
    purge: z
      .strictObject(Purge.shape)
      .optional()
      .describe('{} for all; or those on a subject, before a sequence, or all but the newest "keep"'),
    key: z.string().optional(),
  }),
  does: 'changes',
  async run({ name, purge, key }, call) {
    const lab = await call.lab();
    const asset = parseAsset(name);
    const [, store, bucket = ''] = /^(kv|object)\/(.+)$/.exec(name) ?? [];
    if (key !== undefined && (store === undefined || purge))
      throw badInput('delete', '"key" needs kv/BUCKET or object/BUCKET, and no purge');
    if (asset.kind === 'consumer' && !purge) return removeConsumer(lab, asset.stream, asset.consumer, call);
    if (asset.kind !== 'stream') throw badInput('delete', `${name} is no stream`);
    const { stream } = asset;
    const isMade = call.session.owns(stream, (await lab.host.call('stream.get', { name: stream })).created);
    const added = isMade ? await addedByOthers(call, stream) : null;
    const isOwn = isMade && added === null;
    if (key !== undefined) {
      const what = store === 'kv' ? 'key' : 'object';
      if (!isOwn) call.agree({ kind: 'delete', act: `delete the ${what} ${key} of the bucket ${bucket}` });
      await using _ = await trackWrites(call, 1);
      const id = await (what === 'key' ? removeKey : removeObject)(lab, bucket, key);
      await call.note(what, `${key} deleted`, `The ${what} ${key} of ${bucket} was deleted by the assistant.`);
      return { deleted: key, undo: id && `${what}:${id}` };
    }
    if (!isOwn) {
      const {
        messages,
        copies,
        undo: back,
      } = await lab.host.call('stream.losses', {
        name: stream,
        what: purge ? { kind: 'purge', purge } : { kind: 'remove' },
      });
      const held = messages === null ? 'an unknown number of messages' : formatCountOf(messages, 'message');
      const undoing =
        back.can === 'undo'
          ? `You can undo it for ${formatCountOf(back.days, 'day')}.`
          : `You cannot undo it. ${back.reason}`;
      const effect = [...(added === null ? [] : [`Others have added ${added}.`]), ...copies, undoing].join(' ');
      call.agree({ kind: 'delete', act: purge ? `delete ${held} of ${name}` : `delete ${name} with ${held}`, effect });
    }
    const confirmed = { name: stream, confirm: stream };
    const { messages, snapshot } = await (purge
      ? lab.host.call('stream.purge', { ...confirmed, purge })
      : lab.host.call('stream.remove', confirmed));
    return { [purge ? 'purged' : 'deleted']: name, messages, undo: snapshot && `snapshot:${snapshot}` };
  },
});

async function removeConsumer({ host }: Lab, stream: string, name: string, call: Call) {
  const [consumer, of] = await Promise.all([
    host.call('consumer.get', { stream, name }),
    host.call('stream.get', { name: stream }),
  ]);
  const losses = await host.call('consumer.losses', { stream, change: { kind: 'remove', name } });
  const isOwn =
    call.session.owns(`${stream}/${name}`, consumer.created) &&
    (losses === null || call.session.owns(stream, of.created));
  if (!isOwn) {
    const effect = `You cannot undo it.${losses === null ? '' : ` ${stream} then deletes ${describeLosses(losses)}.`}`;
    call.agree({ kind: 'delete', act: `delete the consumer ${name} of ${stream}`, effect });
  }
  await host.call('consumer.remove', { stream, name, confirm: name });
  return { deleted: `${stream}/${name}`, undo: null, ackedUpTo: consumer.figures.ack_floor.stream_seq };
}

async function removeKey({ host }: Lab, bucket: string, key: string): Promise<string | null> {
  return (await host.call('kv.delete', { bucket, key, expect: { at: 'any' } })).undo;
}

async function removeObject({ host }: Lab, bucket: string, name: string): Promise<string> {
  const { revision } = await host.call('object.get', { bucket, name });
  return (await host.call('object.remove', { bucket, name, revision })).id;
}

export const undo = tool({
  name: 'undo',
  title: 'Undo',
  description:
    'Brings back what was deleted or purged, or ends a fault and starts the nodes that it stopped. Without id, lists the streams and faults that can be undone.',
  input: z.strictObject({ id: z.string().optional().describe('from delete, clean_up, fault, status or this list') }),
  does: 'changes',
  async run({ id: given }, call) {
    const lab = await call.lab();
    const [{ snapshots }, injections] = await Promise.all([
      valueOf(lab, 'snapshot.list', null),
      valueOf(lab, 'fault.injections', null),
    ]);
    const faults = injections.filter(({ endedAt }) => endedAt === null);
    if (given === undefined) {
      return {
        faults: faults.map(({ id, title, by }) => ({ id, title, by })),
        snapshots: snapshots.map(({ id, stream, before, messages, takenAt }) => ({
          id: `snapshot:${id}`,
          stream,
          was: before,
          messages,
          takenAt,
        })),
      };
    }
    // Add the prefix `snapshot:` to a bare snapshot id, because `jetlab undo` lists these ids without it.
    const prefixed = snapshots.some(({ id }) => id === given) ? `snapshot:${given}` : given;
    const [, kind, id = ''] = /^(snapshot|key|object):(.+)$/.exec(prefixed) ?? [];
    if (kind === 'snapshot') return restore(lab, id, snapshots.find((snapshot) => snapshot.id === id)?.stream, call);
    if (kind === 'key' || kind === 'object') {
      const restored = await (kind === 'key'
        ? lab.host.call('kv.undo', { undo: id })
        : lab.host.call('object.undoRemove', { id }).then(({ name }) => ({ restored: name })));
      await call.note(
        kind,
        'Deletion undone',
        `The deletion of ${kind === 'key' ? 'a key' : 'an object'} was undone by the assistant.`,
      );
      return restored;
    }
    const active = faults.find((fault) => fault.id === given);
    if (active === undefined) throw faultError('fault-unknown', { id: given });
    await clearFault(lab, active);
    return { cleared: active.title };
  },
});

/**
 * Restores a stream from a snapshot. After a purge the stream still exists. The snapshot then replaces it, so messages
 * that arrived after the purge are lost.
 */
async function restore(lab: Lab, id: string, stream: string | undefined, call: Call) {
  const now =
    stream === undefined ? null : await unless('stream-not-found', lab.host.call('stream.get', { name: stream }));
  const isOwn = stream !== undefined && now !== null && call.session.owns(stream, now.created);
  if (now !== null && (!isOwn || (await addedByOthers(call, now.config.name)))) {
    const effect = `It has ${formatCountOf(now.state.messages, 'message')} now. Those that came after the snapshot are deleted.`;
    call.agree({ kind: 'delete', act: `replace the stream ${stream} with its snapshot`, effect });
  }
  const restored = await lab.host.call('snapshot.undo', { id, as: null, replace: now !== null });
  if (isOwn) {
    const { created } = await lab.host.call('stream.get', { name: stream });
    const { made, written } = call.session;
    made.set(stream, created);
    written.set(`${stream} ${created}`, written.get(`${stream} ${now.created}`) ?? 0);
  }
  return { restored: restored.stream, messages: restored.messages, repeats: restored.repeats };
}
