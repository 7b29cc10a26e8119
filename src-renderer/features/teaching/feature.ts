import type { WindowFeature } from '#renderer/features/feature.ts';
import { lectureOffers, LecturesScreen } from './lecture/index.ts';
import {
  backStep,
  CoursesScreen,
  doForMe,
  foldPanel,
  LessonDock,
  lessonOffers,
  LessonsScreen,
  nextStep,
  ToFailoverLesson,
  ToLessons,
} from './lesson/index.ts';
import {
  Audience,
  CaptionRow,
  PresenterDock,
  presenterOffers,
  togglePresenter,
  toggleSpotlight,
} from './presenter/index.ts';

/** Lessons for one person, lectures for a class. */
export const teaching: WindowFeature = {
  labLists: [
    { name: 'courses', title: 'Courses', order: 0, screen: CoursesScreen, also: ['lease'] },
    { name: 'lessons', title: 'Lessons', order: 1, items: 'lesson.list', screen: LessonsScreen },
    { name: 'lectures', title: 'Lectures', order: 2, items: 'lecture.list', screen: LecturesScreen },
  ],
  offers: [lessonOffers, lectureOffers],
  offersAboutWindow: [presenterOffers],
  keys: [togglePresenter, toggleSpotlight, nextStep, backStep, doForMe, foldPanel],
  keyGroups: [{ title: 'Lessons', actions: ['lesson'] }],
  docks: [
    { what: 'The lesson panel', at: 'before', component: LessonDock },
    { what: 'The presenter panel', at: 'after', component: PresenterDock },
  ],
  audience: Audience,
  slots: { 'steps.more': ToLessons, 'failover.more': ToFailoverLesson, 'screen.below': CaptionRow },
};
