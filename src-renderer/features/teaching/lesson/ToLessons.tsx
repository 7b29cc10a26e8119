import { PathLink } from '#renderer/state/PathLink.tsx';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { LEARN, pathOfLesson } from './lesson-path.ts';

/** The button that leads to the courses. It is shown in the empty topology view. */
export function ToLessons() {
  return (
    <Button variant="quiet" size="sm" onPress={() => navigate(LEARN)}>
      Lessons
    </Button>
  );
}

/** A link, shown in the failover guide, to the lesson about killing versus stopping a node. */
export function ToFailoverLesson() {
  return <PathLink to={pathOfLesson('kill-versus-stop')}>Learn more in a lesson</PathLink>;
}
