import type { Feature } from '#core/feature.ts';
import { classServer } from './class/class-server.ts';
import { ClassService } from './class/class-service.ts';
import { LectureService } from './lecture/lecture-service.ts';
import { LearnerStore } from './lesson/learner-store.ts';
import { LessonService } from './lesson/lesson-service.ts';
import { PresenterService } from './presenter/presenter-service.ts';
import { canRunSamples, serveSamples } from './sample/serve-samples.ts';

/** The feature for lessons and lectures. */
export const teaching: Feature = ({ options, workspace, router, ends, lab, live, playground, summary, members }) => {
  const { entries } = options;
  const sources = {
    hostFor: router.hostFor.bind(router),
    listening: () => live.listening,
    byHand: () => playground.open,
  };
  const lessons = ends.use(
    new LessonService({
      ...sources,
      canRunSamples: () => canRunSamples(lab),
      store: new LearnerStore(workspace.database),
      dirs: { course: entries.course, workspace: workspace.files.lessons },
    }),
  );
  const lectures = ends.use(
    new LectureService({
      ...sources,
      store: workspace.lab,
      dirs: { course: entries.lectures, workspace: workspace.files.lectures },
    }),
  );
  const classes = ends.use(
    new ClassService({ host: () => router.hostFor('app'), serve: classServer(options.rendererDir) }),
  );
  router.add({ ...new PresenterService().served, ...lessons.served, ...lectures.served, ...classes.served });
  router.add(serveSamples(lab, entries.sample));
  router
    .source('lesson.run', null)
    .tap?.((run) => summary.change({ lesson: run === null || run.at === 'put-back' ? null : run.title }));
  // A step waits for the end of a change, also of one made by hand. Lessons compare acked and stored themselves.
  members.skipLoadCheckWhile(() => lessons.isOpen);
  for (const service of [lessons, lectures]) {
    lab.beforeStop(() => service.labStops());
    lab.elections.keepWhile(() => service.isOpen);
    router.onAnswered((call) => service.onCall(call));
    router.onBegin(() => service.begin());
  }
};
