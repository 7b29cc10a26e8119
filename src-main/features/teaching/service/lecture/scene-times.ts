import { createHash } from 'node:crypto';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { beginOf, type LectureFile, type Scene } from '../../model/lecture/lecture-file.ts';
import type { Takes } from '../../model/lecture/lecture.ts';
import { SCENE_TIMES_KEY } from '../store-keys.ts';

export interface SceneTime {
  /** How long it took to bring the lab to the beginning of the scene, in milliseconds. */
  begin: number;
  act: number;
}

const MAX_TRIES = 10;
const MAX_SCENES = 400;

/**
 * Stores how long each scene of a lecture took on this machine. If a scene's actions are edited, its earlier times no
 * longer apply.
 */
export class SceneTimes {
  readonly #store: TargetStore;

  constructor(store: TargetStore) {
    this.#store = store;
  }

  add(lecture: LectureFile, scene: Scene, time: SceneTime): void {
    const key = keyOf(lecture, scene);
    const { [key]: earlier = [], ...others } = this.#store.read(SCENE_TIMES_KEY) ?? {};
    const kept = Object.entries(others).slice(1 - MAX_SCENES);
    this.#store.write(SCENE_TIMES_KEY, { ...Object.fromEntries(kept), [key]: [...earlier, time].slice(-MAX_TRIES) });
  }

  of(lecture: LectureFile, scene: Scene): { takes: Takes; begins: Takes } {
    const times = this.#store.read(SCENE_TIMES_KEY)?.[keyOf(lecture, scene)] ?? [];
    return {
      takes: rangeOf(times.map(({ begin, act }) => begin + act)),
      begins: rangeOf(times.map(({ begin }) => begin)),
    };
  }
}

function rangeOf(times: readonly number[]): Takes {
  return times.length === 0 ? null : { from: Math.min(...times), to: Math.max(...times), tries: times.length };
}

function keyOf(lecture: LectureFile, scene: Scene): string {
  const does = JSON.stringify([lecture.changes, beginOf(lecture, scene), scene.act]);
  return `${lecture.id}/${scene.id}/${createHash('sha256').update(does).digest('hex').slice(0, 12)}`;
}
