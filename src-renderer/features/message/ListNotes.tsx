import type { StreamFacts } from '#features/message/model/message.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import type { MessageList } from './list/use-message-list.ts';
import { allowDirect } from './message-actions.ts';
import styles from './messages.module.css';

/** Above this many messages, a note warns that reading without `allow_direct` is slow. */
const SLOW_FROM = 1_000;

interface ListNotesProps {
  facts: StreamFacts;
  list: MessageList;
  filter: string | null;
  /** Number of messages that match the filter; `undefined` while counting, `null` if unknown. */
  matching: number | null | undefined;
}

/**
 * The notes above the message list. They report a missing leader, slow reading, the number of matches of the filter,
 * and new messages.
 */
export function ListNotes({ facts, list, filter, matching }: ListNotesProps) {
  const { readFrom, error } = list;
  return (
    <>
      {facts.leader === null && (
        <div className={styles.note}>
          <Note kind="down" title={`${facts.stream} has no leader`}>
            You can read messages again when the replicas have elected a leader. With quorum, this usually takes less
            than 10 s. The figures are the last ones from {counted(facts.replicas.length, 'replica')}.
          </Note>
        </div>
      )}
      {!facts.allowDirect && facts.leader !== null && facts.messages > SLOW_FROM && (
        <div className={styles.note}>
          <Note
            kind="late"
            actions={
              <ActionButton
                action={allowDirect}
                context={{ stream: facts.stream }}
                words="label"
                size="sm"
                withIcon={false}
              />
            }
          >
            Browsing is slow because allow_direct is off: Jetlab must ask the leader for each message. Turn it on to
            read from any replica.
          </Note>
        </div>
      )}
      {error && facts.leader !== null && (
        <div className={styles.note}>
          <ErrorNote
            error={error}
            actions={
              <Button size="sm" onPress={list.retry}>
                Reload
              </Button>
            }
          />
        </div>
      )}
      <div className={styles.status} role="status">
        {filter !== null && (
          <span>
            <SafeText text={filter} className="mono" />{' '}
            {matching === undefined
              ? 'matches: counting …'
              : matching === null
                ? `matches an unknown number of messages: ${facts.allowDirect ? 'no replica answers' : 'allow_direct is off'}`
                : `matches ${counted(matching, 'message')} of ${count(facts.messages)}`}
          </span>
        )}
        {list.newer !== 0 && !list.isFollowing && (
          <button type="button" className={styles.newer} onClick={list.toLast}>
            {list.newer === null ? 'Show the newest messages' : `Show ${counted(list.newer, 'newer message')}`}
          </button>
        )}
        {facts.morePositions > 0 && <span>{counted(facts.morePositions, 'more consumer')} not shown</span>}
        {readFrom && (
          <span className="end">
            {readFrom.by === 'leader'
              ? `Read from the leader${readFrom.node ? ` ${readFrom.node}` : ''}`
              : `Read from ${readFrom.node ?? 'a replica'}${readFrom.node === facts.leader ? ', the leader' : ', a follower that may be behind'}`}
          </span>
        )}
      </div>
    </>
  );
}
