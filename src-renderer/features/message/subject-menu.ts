import { contextMenu, copyAction, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import { tailSource } from './live/live-actions.tsx';
import { publishMessage } from './publish/index.ts';

const copySubject = copyAction<{ subject: string }>('subject.copy', 'subject', ({ subject }) => subject);

/** The actions of a subject. One with wildcards can only be tailed and copied. */
export function subjectGroup(subject: string, tools: ActionTools): MenuGroup {
  const isPattern = subject.split('.').some((token) => token === '*' || token === '>');
  const ofOne = [menuEntry(publishMessage, { subject }, tools), menuEntry(diagnose, { subject, size: null }, tools)];
  return {
    entries: [
      menuEntry(tailSource, { kind: 'core', subject, queue: null }, tools),
      ...(isPattern ? [] : ofOne),
      menuEntry(copySubject, { subject }, tools),
    ],
  };
}

export const subjectContextMenu = (subject: string) =>
  contextMenu(`Actions of ${subject}`, (tools) => [subjectGroup(subject, tools)]);
