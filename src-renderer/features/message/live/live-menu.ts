import { contextMenu, defineAction, menuEntry } from '#renderer/actions/index.ts';
import { publishDrawer } from '../publish/index.ts';
import { subjectGroup } from '../subject-menu.ts';

/** A row of a live tail. */
interface OnRow {
  id: string;
  index: number;
}

const publishAgain = defineAction<OnRow>({
  id: 'live.publishAgain',
  icon: 'send',
  kind: 'plain',
  reads: true,
  title: () => 'Publish again',
  async run(asked, { host }) {
    const { row, headers, payload } = await host.call('live.message', asked);
    publishDrawer.open({ subject: row.subject, headers, payload });
  },
});

export const liveContextMenu = (row: OnRow, subject: string) =>
  contextMenu(`Actions of the message on ${subject}`, (tools) => [
    { entries: [menuEntry(publishAgain, row, tools)] },
    subjectGroup(subject, tools),
  ]);
