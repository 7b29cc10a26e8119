import type { StreamSummary } from '#features/stream/model/stream.ts';
import { ActionButton, ActionMenu } from '#renderer/actions/index.ts';
import { copyToLab } from '#renderer/features/connection/index.ts';
import { LoadButton } from '#renderer/features/load/index.ts';
import { tailSource } from '#renderer/features/message/live/index.ts';
import { publishMessage } from '#renderer/features/message/publish/index.ts';
import { exportMessages } from '#renderer/features/message/transfer/index.ts';
import { useTopicPart } from '#renderer/host/index.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { deleteStream, editStream } from '../stream-actions.tsx';
import { contextsOf, streamGroups } from '../stream-menu.ts';
import styles from './StreamMenu.module.css';

/**
 * The actions in the title bar of a stream's screen. Destructive ones open a dialog that says what is lost and asks for
 * the stream's name.
 */
export function StreamMenu({ stream }: { stream: StreamSummary }) {
  const context = { stream: stream.name };
  const isRemote = useTopicPart('site.state', null, (target) => target?.kind === 'remote');
  const { tail, subject } = contextsOf(stream);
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
        groups={(tools) => streamGroups(stream, tools)}
      >
        <IconButton icon="more" label={`More for ${stream.name}`} variant="outline" />
      </ActionMenu>
      <ActionButton action={deleteStream} context={context} words="label" />
    </>
  );
}
