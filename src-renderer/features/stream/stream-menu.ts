import { completeSubject } from '#basics/subject/complete.ts';
import type { LiveSource } from '#features/message/model/live.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { contextMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { stepDown } from '#renderer/actions/lab/index.ts';
import { newConsumer } from '#renderer/features/consumer/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { startLoad } from '#renderer/features/load/index.ts';
import { moveReplica } from '#renderer/features/member/index.ts';
import { showMessages } from '#renderer/features/message/index.ts';
import { tailSource } from '#renderer/features/message/live/index.ts';
import { publishMessage } from '#renderer/features/message/publish/index.ts';
import { exportMessages, importMessages } from '#renderer/features/message/transfer/index.ts';
import type { MenuEntry, MenuGroup } from '#renderer/ui/Menu.tsx';
import {
  backupStream,
  copyStreamCode,
  deleteStream,
  editStream,
  openPurge,
  openSeal,
  openStream,
} from './stream-actions.tsx';

const danger = (entry: MenuEntry): MenuEntry => ({ ...entry, danger: true });

/** What Tail and Publish begin with for a stream. */
export function contextsOf({ name, subjects }: StreamSummary) {
  const tail: LiveSource = { kind: 'stream', stream: name, subject: null, start: 'new' };
  return { tail, subject: { subject: beginningOf(subjects) } };
}

export const streamContextMenu = (stream: StreamSummary) =>
  contextMenu(`Actions of ${stream.name}`, (tools) => {
    const entry = (action: typeof editStream) => menuEntry(action, { stream: stream.name }, tools);
    return [
      { entries: [openStream, showMessages, editStream].map(entry) },
      ...streamGroups(stream, tools),
      { entries: [danger(entry(deleteStream))] },
    ];
  });

export function streamGroups(stream: StreamSummary, tools: ActionTools): MenuGroup[] {
  const context = { stream: stream.name };
  const isRemote = tools.world.site?.kind === 'remote';
  const group = `stream/${stream.name}`;
  const others = stream.replicas.filter((node) => node !== stream.leader);
  const { tail, subject } = contextsOf(stream);
  return [
    {
      entries: [
        menuEntry(publishMessage, subject, tools),
        menuEntry(tailSource, tail, tools),
        menuEntry(startLoad, context, tools),
        menuEntry(newConsumer, context, tools),
        menuEntry(diagnose, { kind: 'stream', ...context }, tools),
      ],
    },
    {
      heading: 'Messages and files',
      entries: [
        menuEntry(exportMessages, context, tools),
        menuEntry(importMessages, context, tools),
        menuEntry(backupStream, context, tools),
        menuEntry(copyStreamCode, context, tools),
      ],
    },
    {
      heading: 'Move the leader',
      entries:
        stream.num_replicas < 2
          ? []
          : [
              { ...menuEntry(stepDown, { group }, tools), label: 'To any up-to-date server' },
              ...others.map((node) => ({
                ...menuEntry(stepDown, { group, preferred: node }, tools),
                id: node,
                label: `To ${node}`,
              })),
            ],
    },
    { entries: isRemote ? [] : [menuEntry(moveReplica, context, tools)] },
    {
      heading: 'Purge and seal',
      entries: [danger(menuEntry(openPurge, context, tools)), danger(menuEntry(openSeal, context, tools))],
    },
  ];
}

/** Returns the part of the stream's first subject before any wildcard, such as `orders.` for `orders.>`. */
function beginningOf([pattern = '']: readonly string[]): string {
  return completeSubject('', pattern)[0] ?? '';
}
