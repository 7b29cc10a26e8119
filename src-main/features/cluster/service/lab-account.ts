import { Emitter } from '#basics/emitter.ts';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import { NO_LOGIN_HELP, type LoginHelp } from '#features/codegen/model/login/login-help.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import type { LabService } from './lab-service.ts';
import { reloadConfig } from './reload-config.ts';

/** Edits the subject mappings and users of the lab's account. */
export class LabAccount implements AccountEditor {
  /** Returns how applications log in to the lab, according to its current login settings. */
  loginHelp: () => LoginHelp = () => NO_LOGIN_HELP;
  readonly #lab: LabService;
  readonly #store: LabSetupStore;
  readonly #listeners = new Emitter();

  constructor(lab: LabService, store: LabSetupStore) {
    this.#lab = lab;
    this.#store = store;
  }

  get present(): AccountExtras {
    return this.#lab.run.cluster.account;
  }

  async write(next: AccountExtras): Promise<void> {
    await reloadConfig(this.#lab, { account: next });
    this.#store.write('account', next);
    this.#listeners.emit();
  }

  /** Registers a listener that is called after each change. */
  onWritten(notify: () => void): void {
    this.#listeners.on(notify);
  }
}
