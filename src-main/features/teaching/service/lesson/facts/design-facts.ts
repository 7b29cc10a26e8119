import type { Host } from '#features/contracts.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import { LESSON_DESIGN } from '../../../model/lesson/names.ts';
import { callOther, watchOther } from '../other-features.ts';

/**
 * Keeps the facts about the lesson's design up to date: its saved drawing, and its figures while it is being played.
 */
export class DesignFacts {
  readonly now: Pick<Facts, 'drawing' | 'play'> = { drawing: null, play: null };
  readonly #stops: (() => void)[];
  #version: string | undefined;

  constructor(host: Host) {
    this.#stops = [
      watchOther(
        host,
        'design.files',
        (files) => void this.#read(host, files.find(({ id }) => id === LESSON_DESIGN)?.version),
      ),
      watchOther(host, 'play.status', (status) => {
        this.now.play = status?.designId === LESSON_DESIGN && status.state === 'playing' ? status : null;
      }),
    ];
  }

  readonly close = (): void => {
    for (const stop of this.#stops) stop();
  };

  async #read(host: Host, version: string | undefined): Promise<void> {
    if (version === this.#version) return;
    this.#version = version;
    // Ignore a failed read, which means that the learner's design has errors. The next save changes the version, which
    // triggers another read.
    const drawing =
      version === undefined ? null : await callOther(host, 'design.drawing', { id: LESSON_DESIGN }).catch(() => null);
    if (version === this.#version) this.now.drawing = drawing;
  }
}
