import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'no-quorum': (d: { group: string; online: number; needed: number }) => ({
    message: `${d.group} has no quorum: it needs ${d.needed} running servers and has ${d.online}.`,
    help: 'Start a server that is down. The group accepts writes again after an election.',
  }),
  'changed-meanwhile': (d: { what: string; fields: string[] }) => ({
    message: `Somebody else has changed ${d.what} in the meantime: ${d.fields.join(', ')}.`,
    help: 'Your change was not saved. Look at the new values, then apply it again.',
  }),
  'stream-offline': (d: { stream: string; down: string[]; needed: number }) => ({
    message: `${d.stream} has no leader: ${d.down.join(' and ')} ${d.down.length === 1 ? 'is' : 'are'} down.`,
    help:
      d.needed <= 1
        ? 'Start the node. The stream has one replica, so it is available only while that node runs.'
        : 'Start one of these nodes. The stream answers again after an election.',
  }),
  'nothing-there': (d: { what: string }) => ({ message: `There is no ${d.what}.`, help: 'Nothing was changed.' }),
  'replacement-failed': (d: { stream: string; reason: string; snapshot: string; isBack: boolean }) => ({
    message: `Jetlab could not replace ${d.stream} with the snapshot. ${d.reason}`,
    help: d.isBack
      ? `${d.stream} is back as it was before.`
      : `${d.stream} was deleted for it. Bring it back with \`jetlab undo ${d.snapshot} --replace\`.`,
  }),
  'snapshot-gone': (d: { id: string }) => ({
    message: 'There is no such snapshot of these servers.',
    help: `Jetlab keeps snapshots for a week, and deletes the oldest earlier if they need too much space (${d.id}).`,
  }),
  'backup-unreadable': (d: { folder: string; reason: string }) => ({
    message: `${d.folder} is not a backup of a stream: ${d.reason}.`,
    help: 'Choose a folder with backup.json and stream.tar.s2, as `nats stream backup` writes it.',
  }),
  'backup-impossible': (d: { stream: string; reason: string }) => ({
    message: `Jetlab cannot back up ${d.stream}: ${d.reason}.`,
    help: 'Nothing was changed.',
  }),
  'transfer-stopped': (d: { what: string; reason: string; wayOut?: string }) => ({
    message: `${d.what} was stopped: ${d.reason}.`,
    help: d.wayOut ?? 'Try again.',
  }),
  'restore-lacks-consumers': (d: { stream: string; missing: string[]; isKept: boolean }) => ({
    message: `The servers restored ${d.stream} without these consumers: ${d.missing.join(', ')}.`,
    help: d.isKept
      ? `Jetlab has left ${d.stream} as it is, because it may have got new messages. Create the consumers, or stop the publishers, delete ${d.stream} and restore it again.`
      : `Jetlab has deleted ${d.stream} again. The log of the servers may name the cause.`,
  }),
  'restore-incomplete': (d: { stream: string; reason: string }) => ({
    message: `${d.reason} An incomplete stream ${d.stream} may be left.`,
    help: `Look at the list of streams. If ${d.stream} is there and is from this restore, delete it before you try again.`,
  }),
};

/** Creates an error about streams. */
export const streamError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    stream: typeof catalogue;
  }
}
