/*
 * The messages between `startCluster({ project })` and the process that sets the project up. That process runs the
 * set-up of `jetlab up`, which this library cannot import. The two sides take turns:
 *
 *   library                          set-up process
 *     starts it with the folder  ─►
 *                                ◄─  settings | failed
 *     starts the cluster
 *     set-up                     ─►                          again for each reset()
 *                                ◄─  write-account           if the design has mappings or roles
 *     account-written            ─►
 *                                ◄─  done | failed
 */
import type { AccountExtras, LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import type { Listeners } from '#broker/cluster/link/model/listeners.ts';

/** What a project says about its servers. */
export interface ProjectSettings {
  nodes: 1 | 3 | 5;
  /** The wanted version of nats-server; `null` for the default. */
  version: string | null;
  /** Extra configuration lines for every server, and the name of the file that they come from. */
  config: { file: string; text: string } | null;
  websocket: Listeners['websocket'];
  account: AccountExtras;
  access: LabAccess;
  /** A sentence for each part of the project that a test cluster leaves out. */
  notes: string[];
}

export type ToSetUp =
  | { is: 'set-up'; /** A server's direct address, as `host:port`. */ address: string }
  | { is: 'account-written'; /** Why the servers refused it. */ refusal: string | null };

export type FromSetUp =
  | { is: 'settings'; settings: ProjectSettings }
  | { is: 'write-account'; account: AccountExtras }
  | { is: 'done'; notes: string[] }
  | { is: 'failed'; code: string; message: string };
