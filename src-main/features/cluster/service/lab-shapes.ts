import { isDeepStrictEqual } from 'node:util';
import { isChanged, type LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Persistence } from '#broker/cluster/lab/model/lab.ts';
import type { LabMembers } from '#broker/cluster/member/model/lab-members.ts';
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

  /**
   * Returns the shape that the lab has with this kind of storage. The persistent and the ephemeral shape can differ,
   * because nodes that join or leave an ephemeral lab do not affect the persistent data.
   */
  of(persistence: Persistence): LabShape {
    return (persistence === 'persistent' ? this.setAside : undefined) ?? this.#status.shape;
  }

  /**
   * The shape to restore when the lab returns to persistent storage. Set only if nodes have joined or left since the
   * lab became ephemeral.
   */
  get setAside(): LabShape | undefined {
    return this.#setup.read('persistent-size')?.size;
  }

  /**
   * Sets the shape for the next start. Call it only while the lab is off, and only if the data that the nodes have
   * stored fits the new shape.
   *
   * @param setAside the shape that the lab gets when it returns to persistent storage; see the getter `setAside`
   */
  use(shape: LabShape, setAside?: LabShape): void {
    this.#store(shape, setAside);
    if (!isDeepStrictEqual(shape, this.#status.shape)) this.#status.useShape(shape);
  }

  /** Saves the lab's new shape after nodes have joined or left the running lab. */
  keepMembers(members: LabMembers): void {
    this.#store(members);
    this.#status.shape = members;
  }

  #store(shape: LabShape, setAside = this.setAside): void {
    const { persistence, shape: before } = this.#status;
    const isNew = !isDeepStrictEqual(shape, before);
    const changesMembers = isNew && (isChanged(shape) || isChanged(before));
    const size = persistence === 'persistent' ? undefined : (setAside ?? (changesMembers ? before : undefined));
    if (!isDeepStrictEqual(size, this.setAside)) this.#setup.write('persistent-size', size ? { size } : {});
    if (isNew) this.#setup.write('size', shape);
  }
}
