import { completeSubject } from '#basics/subject/complete.ts';
import type { LiveSource } from '#features/message/model/live.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { ActionButton, ActionMenu, menuEntry } from '#renderer/actions/index.ts';
import { stepDown } from '#renderer/actions/lab/index.ts';
import { copyToLab } from '#renderer/features/connection/index.ts';
import { newConsumer } from '#renderer/features/consumer/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { LoadButton, startLoad } from '#renderer/features/load/index.ts';
import { moveReplica } from '#renderer/features/member/index.ts';
import { tailSource } from '#renderer/features/message/live/index.ts';
import { publishMessage } from '#renderer/features/message/publish/index.ts';
import { exportMessages, importMessages } from '#renderer/features/message/transfer/index.ts';
import { useTopicPart } from '#renderer/host/index.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { backupStream, copyStreamCode, deleteStream, editStream, openPurge, openSeal } from '../stream-actions.tsx';
import styles from './StreamMenu.module.css';

/**
 * The actions in the title bar of a stream's screen. Destructive ones open a dialog that says what is lost and asks for
 * the stream's name.
 */
export function StreamMenu({ stream }: { stream: StreamSummary }) {
  const context = { stream: stream.name };
  const isRemote = useTopicPart('site.state', null, (target) => target?.kind === 'remote');
  const group = `stream/${stream.name}`;
  const others = stream.replicas.filter((node) => node !== stream.leader);
  const danger = (entry: ReturnType<typeof menuEntry>) => ({ ...entry, danger: true });
  const tail: LiveSource = { kind: 'stream', stream: stream.name, subject: null, start: 'new' };
  const subject = { subject: beginningOf(stream.subjects) };
  return (
    <>
      <ActionButton action={publishMessage} context={subject} words="label" />
      <span className={styles.doubles}>
        <ActionButton action={tailSource} context={tail} words="label" />
        {!isRemote && <LoadButton stream={stream.name} />}
        <ActionButton action={exportMessages} context={context} words="label" />
      </span>
      {isRemote && <ActionButton action={copyToLab} context={context} words="label" variant="primary" />}
      <ActionButton action={editStream} context={context} words="label" />
      <ActionMenu
        label={`More for ${stream.name}`}
        placement="bottom end"
        groups={(tools) => [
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
        ]}
      >
        <IconButton icon="more" label={`More for ${stream.name}`} variant="outline" />
      </ActionMenu>
      <ActionButton action={deleteStream} context={context} words="label" />
    </>
  );
}

/** Returns the part of the stream's first subject before any wildcard, such as `orders.` for `orders.>`. */
function beginningOf([pattern = '']: readonly string[]): string {
  return completeSubject('', pattern)[0] ?? '';
}
