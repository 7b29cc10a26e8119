import type { LessonAction } from '../../../model/lesson/action.ts';
import { judge } from '../../../model/lesson/judge.ts';
import type { LessonContext, Performer, Performers } from './context.ts';
import { onDesign } from './on-design.ts';
import { onMembers } from './on-members.ts';
import { onMessages } from './on-messages.ts';
import { onNodes } from './on-nodes.ts';
import { onPrograms } from './on-programs.ts';
import { onStreams } from './on-streams.ts';

const PERFORMERS: Performers = {
  ...onStreams,
  ...onMessages,
  ...onNodes,
  ...onMembers,
  ...onPrograms,
  ...onDesign,
  pause: ({ for: ms }, { waiter }) => waiter.pass(ms),
  wait: ({ until, within }, { facts, waiter }) => {
    const seen = (): string =>
      judge(until, facts())
        .parts.map(({ text, seen: now }) => `${text} (${now})`)
        .join('; ');
    return waiter.until('What the step waits for', () => judge(until, facts()).isMet, within, seen);
  },
};

/**
 * Performs one action of a lesson.
 *
 * @throws JetlabError if the action is refused, or the abort reason if the learner leaves the lesson
 */
export async function perform(action: LessonAction, context: LessonContext): Promise<void> {
  context.waiter.throwIfLeft();
  await (PERFORMERS[action.do] as Performer<LessonAction['do']>)(action as never, context);
}
