import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';

/** Reads and changes the account's subject mappings and users, which are part of the servers' configuration. */
export interface AccountEditor {
  readonly present: AccountExtras;
  write(extras: AccountExtras): Promise<void>;
}
