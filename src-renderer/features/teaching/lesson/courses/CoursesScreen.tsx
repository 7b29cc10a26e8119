import type { ReactNode } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { partsOf, usePath } from '#renderer/state/route.ts';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { LeaseScreen } from '../lease/LeaseScreen.tsx';
import { ProfileMenu } from '../list/ProfileMenu.tsx';
import { coursesOf } from './course-progress.ts';
import { CourseCard } from './CourseCard.tsx';
import styles from './Courses.module.css';

interface CoursesScreenProps {
  /** The links to the other lists of the Learn screen. */
  tabs: ReactNode;
  selected: string | null;
}

/** What Learn opens with: the courses, each with its lessons and one button to go on. */
export function CoursesScreen({ tabs, selected }: CoursesScreenProps) {
  const lessons = useTopic('lesson.list', null);
  const [, place] = partsOf(usePath());
  if (place === 'lease') return <LeaseScreen keys={selected === 'fenced' ? ['plain', 'fenced'] : ['plain']} />;
  return (
    <div className={styles.screen}>
      <ScreenBar title="Learn" actions={lessons && <ProfileMenu />}>
        {tabs}
      </ScreenBar>
      <div className={styles.courses}>
        {lessons && coursesOf(lessons).map((progress) => <CourseCard key={progress.course.id} {...progress} />)}
      </div>
    </div>
  );
}
