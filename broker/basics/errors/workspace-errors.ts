import { defineErrors } from './errors.ts';

const catalogue = {
  'workspace-not-writable': (d: { path: string; reason: string }) => ({
    message: `Jetlab cannot write to ${d.path}: ${d.reason}.`,
    help: 'Give yourself write access to the folder, or choose another folder with --workspace.',
  }),
  'project-of-other-user': (d: { file: string; owner: number }) => ({
    message: `${d.file} belongs to another user (id ${d.owner}). A project can run commands, so Jetlab does not use it.`,
    help: 'If you trust the file, set JETLAB_PROJECT to its path. To work without it, give --workspace, or write your own with `jetlab init`.',
  }),
  'named-project-missing': (d: { file: string }) => ({
    message: `JETLAB_PROJECT names ${d.file}, which is no project file.`,
    help: 'Set it to the path of a jetlab.yaml or of its folder, or unset it.',
  }),
  'database-too-new': (d: { path: string; found: number; known: number }) => ({
    message: `A newer version of Jetlab wrote ${d.path} (schema ${d.found}; this version reads up to ${d.known}).`,
    help: 'Update Jetlab, or choose another workspace with --workspace. The file was not changed.',
  }),
  'disk-full': (d: { path: string | null; effect?: string }) => ({
    message: `The disk ${d.path === null ? '' : `of ${d.path} `}is full.${d.effect === undefined ? '' : ` ${d.effect}`}`,
    help:
      d.effect === undefined
        ? 'Free some space on it, then try again.'
        : 'Free some space on it, then stop and start the lab: a server that could not write does not try again by itself.',
  }),
  'database-damaged': (d: { reason: string }) => ({
    message: `The database of the workspace is damaged: ${d.reason}.`,
    help: 'End Jetlab and start it again. It then moves the file aside, and keeps the shape, logins and data of the lab.',
  }),
  'lab-setup-unknown': (d: {
    lab: string;
    file: string;
    line: string | null;
    accounts: string[];
    damaged: string | null;
  }) => ({
    message:
      `Jetlab does not know the shape and the logins of the lab in ${d.lab}: the database has lost them, and ${d.file} ` +
      'is missing or damaged. A start with others could delete streams or let everybody in, so the lab stays off and its files are unchanged.' +
      (d.damaged === null
        ? ''
        : ` A damaged database is kept as ${d.damaged}; the new one has no settings, timeline or templates.`),
    help: `End Jetlab, and put back a copy of jetlab.db or setup.json. Without one: ${recoveryByHand(d)} For an empty lab, rename the folder.`,
  }),
  'lab-stores-mismatch': (d: { node: string; store: string; mismatch: string }) => ({
    message: `The stored streams of ${d.node} belong to ${d.mismatch}. The servers could lose them, so Jetlab does not use this store.`,
    help:
      'Give the lab its former shape and logins: in lab/setup.json (a setup.json.earlier beside it has the values from before an edit), or while it is ephemeral (`jetlab up --ephemeral`, `jetlab resize`). ' +
      `Or move ${d.store} and the stores of the other nodes away, for an empty lab. The stores were not changed.`,
  }),
};

/** Creates an error about the workspace and its database. */
export const workspaceError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    workspace: typeof catalogue;
  }
}

/**
 * Returns instructions for recovering the lab's data by hand. `line` is the content for a new setup.json, describing
 * the lab's last shape; `null` if that is unknown. `accounts` are the accounts other than LAB that have streams.
 */
function recoveryByHand({ line, accounts }: { line: string | null; accounts: string[] }): string {
  if (accounts.length > 0) {
    return `Jetlab cannot open the streams of the accounts ${accounts.join(', ')}. nats-server can, with a copy of the folder and each node's nats-server.conf.`;
  }
  const write =
    line === null
      ? 'write its shape into setup.json, as docs/files.md shows.'
      : `write ${line} into setup.json, the shape with which the nodes ran last.`;
  return `${write} The lab then starts with its streams, without logins and without your server lines, which n1/nats-server.conf has until then.`;
}

const DISK_FULL = /^(?:ENOSPC|EDQUOT|SQLITE_FULL)$/;
const DAMAGED = /^SQLITE_(?:CORRUPT|NOTADB|FORMAT)/;

/** Whether the system or SQLite refused a write for lack of space. */
export function isDiskFull(error: unknown): boolean {
  // Linux also reports ENOSPC when it has run out of file watchers, which is not a full disk.
  return DISK_FULL.test(field(error, 'code') ?? '') && field(error, 'syscall') !== 'watch';
}

/** Whether the error means that the SQLite database file is damaged. */
export function isDatabaseDamage(error: unknown): boolean {
  return DAMAGED.test(field(error, 'code') ?? '');
}

/** The file that a failed system call names. */
export function failedPath(error: unknown): string | null {
  return field(error, 'dest') ?? field(error, 'path');
}

function field(error: unknown, name: string): string | null {
  const value = error instanceof Error ? (Reflect.get(error, name) as unknown) : undefined;
  return typeof value === 'string' ? value : null;
}
