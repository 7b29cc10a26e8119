import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';

export type Notice = LabSnapshot['notices'][number];

/** Notices for the user. A new notice replaces the one with the same id. */
export class Notices {
  #all: Notice[] = [];
  readonly #onDismissed = new Map<string, () => void>();

  get all(): Notice[] {
    return this.#all;
  }

  post(id: string, text: string, onDismissed?: () => void): void {
    if (onDismissed) this.#onDismissed.set(id, onDismissed);
    this.#all = [...this.#all.filter((notice) => notice.id !== id), { id, at: Date.now(), text }];
  }

  dismiss(id: string): void {
    this.#onDismissed.get(id)?.();
    this.#onDismissed.delete(id);
    this.#all = this.#all.filter((notice) => notice.id !== id);
  }
}
