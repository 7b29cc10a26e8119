import { isDeepStrictEqual } from 'node:util';
import type { LabMembers } from '#domain/lab/lab-members.ts';
import type { LabShape } from '#domain/lab/lab-shape.ts';
import type { LabSetupStore } from '#platform/workspace/lab-setup.ts';
import type { LabStatus } from './lab-status.ts';

/** Stores the lab's shape: its nodes and sites. */
export class LabShapes {
  readonly #setup: LabSetupStore;
  readonly #status: LabStatus;

  constructor(setup: LabSetupStore, status: LabStatus) {
    this.#setup = setup;
    this.#status = status;
  }

  /** The shape with which the lab starts when it is switched to persistent storage. */
  get persistent(): LabShape {
    return this.#setup.read('persistent-size')?.size ?? this.#status.shape;
  }

  /**
   * Sets the shape for the next start. Call it only while the lab is off, and only if the data that the nodes have
   * stored fits the new shape.
   */
  use(shape: LabShape): void {
    if (!isDeepStrictEqual(shape, this.#status.shape)) {
      this.#setup.write('size', shape);
      this.#status.useShape(shape);
    }
    if (this.#status.persistence === 'persistent' && this.#setup.read('persistent-size')?.size) {
      this.#setup.write('persistent-size', {});
    }
  }

  /** Stores the members of the running lab. The persistent data of an ephemeral lab keeps the nodes that wrote it. */
  keepMembers(members: LabMembers): void {
    if (this.#status.persistence === 'ephemeral') this.#setup.write('persistent-size', { size: this.persistent });
    this.#setup.write('size', members);
    this.#status.shape = members;
  }
}
