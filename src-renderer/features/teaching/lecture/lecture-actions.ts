import type { LectureSummary } from '#features/teaching/model/lecture/lecture.ts';
import type { NodeStops } from '#features/teaching/model/lesson/node-stops.ts';
import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import { usePresenter } from '#renderer/state/presenter.ts';
import { navigate } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import type { World } from '#renderer/state/world.ts';
import { confirmNodeStops } from '../confirm-node-stops.ts';
import { LECTURES } from './lecture-path.ts';

/** The lecture, or single scene of a lecture, that an action presents. */
interface OnLecture {
  id: string;
  title: string;
  scene: { id: string; title: string } | null;
  problems: number;
  stops: NodeStops;
}

export function onLecture({ id, title, problems, stops }: LectureSummary, scene: OnLecture['scene'] = null): OnLecture {
  return { id, title, scene, problems: problems.length, stops };
}

/** Returns `true` if a lecture can start now, or else the reason why not. */
export function whyNot(problems: number, world: World): true | string {
  if (problems > 0) return 'Correct the problems in this file first.';
  const [lecture, lesson] = [world.topic('lecture.run'), world.topic('lesson.run')];
  if (lecture) return `${lecture.title} is open. End it first.`;
  if (lesson) return `${lesson.title} is open. Leave it first.`;
  return world.lab?.phase === 'ready' || 'All nodes must be up. Start them on the Cluster screen.';
}

export const startLecture = defineAction<OnLecture>({
  id: 'lecture.start',
  icon: 'projector',
  kind: 'plain',
  label: 'Present',
  title: ({ title, scene }) => (scene ? `Play the scene “${scene.title}” alone` : `Present ${title}`),
  detail: () => 'lecture',
  available: ({ problems }, world) => whyNot(problems, world),
  run: ({ id, scene, stops }, { host, world }) =>
    confirmNodeStops(host, { what: 'lecture', title: 'Present', stops }, async () => {
      if (isLoadActive(world.load)) await host.call('load.stop', null);
      await host.call('lecture.start', { id, scene: scene?.id ?? null });
      usePresenter.getState().present(true);
      useView.getState().showInspector(false);
    }),
});

export const endLecture = defineAction({
  id: 'lecture.end',
  icon: 'close',
  kind: 'plain',
  worksInPast: true,
  label: 'End',
  title: () => 'End the lecture and restore the lab',
  detail: (_, world) => world.topic('lecture.run')?.title ?? '',
  available: (_, world) => (world.topic('lecture.run')?.at ?? 'restoring') !== 'restoring' || 'No lecture is open.',
  run: (_, { host }) => host.call('lecture.end', null),
});

const showLectures = defineAction({
  id: 'lecture.list',
  icon: 'projector',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Show the lectures',
  run: () => navigate(LECTURES),
});

export function lectureOffers(world: World): Offer[] {
  const words = { words: 'lecture talk present class scenes' };
  return [
    ...[endLecture, showLectures].flatMap((action) => offer(action, null, world, words)),
    ...(world.topic('lecture.list') ?? []).flatMap((lecture) =>
      offer(startLecture, onLecture(lecture), world, { ...words, onlyWhenSought: true }),
    ),
  ];
}
