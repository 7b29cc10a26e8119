import { useState } from 'react';
import type { MessageDetail, StreamFacts } from '#features/message/model/message.ts';
import { ActionButton, ActionMenu } from '#renderer/actions/index.ts';
import { ShowTrace } from '#renderer/state/ShowTrace.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { SubjectText } from '../list/SubjectText.tsx';
import { messageGroups, publishAgain } from '../message-menu.ts';
import styles from '../messages.module.css';
import { PayloadView } from '../payload/index.ts';
import { storedFull } from '../stored-time.ts';
import { useMissing } from '../use-missing.ts';
import { DeleteMessage } from './DeleteMessage.tsx';
import { useMessage } from './use-message.ts';
import { WhatEndsIt, WhyItIsGone } from './WhatEndsIt.tsx';

interface MessagePanelProps {
  facts: StreamFacts;
  seq: number;
  /** Whether the user has chosen this message for a comparison, and is now choosing the second message. */
  isBase: boolean;
  onCompare: () => void;
  onRemoved: () => void;
}

/** The panel for the selected message. It shows the message's headers, payload and replicas, and its actions. */
export function MessagePanel({ facts, seq, isBase, onCompare, onRemoved }: MessagePanelProps) {
  const { stream } = facts;
  const { missing, error: checkError } = useMissing(facts, [seq]);
  const isGone = missing.has(seq);
  // A message that leaves the stream stays readable here. One that comes, or comes back, is loaded.
  const [arrivals, setArrivals] = useState({ isGone, count: 0 });
  if (isGone !== arrivals.isGone) setArrivals({ isGone, count: arrivals.count + Number(!isGone) });
  const loaded = useMessage(stream, seq, arrivals.count);
  const before = Math.max(0, facts.last_seq - seq);
  return (
    <>
      <header className={styles.head}>
        <h2 className="mono">{count(seq)}</h2>
        <span className={styles.caption}>{before === 0 ? 'last message' : `${count(before)} before the last`}</span>
        <span className="grow" />
        {loaded.at === 'ready' && (
          <Actions stream={stream} message={loaded.message} isBase={isBase} onCompare={onCompare} />
        )}
        {loaded.at === 'ready' && !isGone && <DeleteMessage facts={facts} seq={seq} onRemoved={onRemoved} />}
      </header>
      {loaded.at === 'refused' &&
        (loaded.error.code === 'message-not-found' ? (
          <EmptyState icon="trash" title={`Message ${count(seq)} does not exist`}>
            <WhyItIsGone stream={facts.stream} seq={seq} />
          </EmptyState>
        ) : (
          <div className={styles.note}>
            <ErrorNote error={loaded.error} />
          </div>
        ))}
      {loaded.at === 'ready' && isGone && (
        <div className={styles.note}>
          <Note kind="late" title={`Message ${count(seq)} is no longer in ${stream}`} role="status" />
        </div>
      )}
      {loaded.at === 'ready' && !isGone && checkError && (
        <div className={styles.note}>
          <Note kind="late" title={`Jetlab cannot check whether ${stream} still has this message`} role="status">
            {checkError.message}
          </Note>
        </div>
      )}
      {loaded.at === 'ready' && <Body stream={stream} message={loaded.message} />}
    </>
  );
}

function Body({ stream, message }: { stream: string; message: MessageDetail }) {
  const { seq } = message;
  return (
    <>
      <div className={styles.part}>
        <div className={styles.subjectLine}>
          <span className="mono shrinks">
            <SubjectText subject={message.subject} />
          </span>
          <ShowTrace start={{ stream, sequence: seq }} />
        </div>
        <dl className={styles.facts}>
          <dt>Stored at</dt>
          <dd className="mono">{storedFull(message.time)}</dd>
          <dt>Size</dt>
          <dd className="mono">
            {count(message.size)} B{message.headerBytes > 0 && `, headers ${count(message.headerBytes)} B`}
          </dd>
          <dt>Replicas</dt>
          <dd className="mono">
            {message.replicas.map((replica) => (
              <span key={replica.node} className={styles.replica} title={replicaTitle(replica, seq)}>
                {replica.node}{' '}
                {replica.lastSeq === null
                  ? 'no answer'
                  : replica.lastSeq >= seq
                    ? 'stored'
                    : `behind, at ${count(replica.lastSeq)}`}
              </span>
            ))}
          </dd>
        </dl>
      </div>
      {message.headers.length > 0 && (
        <div className={cx(styles.part, styles.headers)} tabIndex={0} role="region" aria-label="Headers">
          <h3>
            Headers <span className={styles.caption}>{message.headers.length}</span>
          </h3>
          <dl className={styles.facts}>
            {message.headers.map(([name, value], index) => (
              <div key={index}>
                <dt className="mono">
                  <SafeText text={name} />
                </dt>
                <dd className="mono">
                  <SafeText text={value} />
                </dd>
              </div>
            ))}
          </dl>
        </div>
      )}
      <WhatEndsIt stream={stream} seq={seq} />
      <PayloadView
        source={{ at: 'message', stream, seq }}
        label={`Payload of message ${count(seq)}`}
        fileName={`${stream}-${seq}`}
        scope={`stream ${stream}`}
        subject={message.subject}
      />
    </>
  );
}

function replicaTitle(replica: MessageDetail['replicas'][number], seq: number): string {
  const what = replica.isLeader ? 'The leader' : 'A follower';
  if (replica.lastSeq === null) return `${what}. It does not answer.`;
  return `${what}. Its last sequence is ${count(replica.lastSeq)}${replica.lastSeq < seq ? `, ${counted(seq - replica.lastSeq, 'message')} before this one` : ''}.`;
}

interface ActionsProps {
  stream: string;
  message: MessageDetail;
  isBase: boolean;
  onCompare: () => void;
}

function Actions({ stream, message: { seq, subject }, isBase, onCompare }: ActionsProps) {
  const context = { stream, seq, subject };
  return (
    <>
      <ActionButton action={publishAgain} context={context} size="sm" />
      <Button size="sm" aria-pressed={isBase} className={cx(isBase && styles.on)} onPress={onCompare}>
        {isBase ? 'Select other' : 'Compare'}
      </Button>
      <ActionMenu
        label="More for this message"
        placement="bottom end"
        groups={(tools) => messageGroups(context, tools)}
      >
        <IconButton icon="more" label="More for this message" variant="outline" size="sm" />
      </ActionMenu>
    </>
  );
}
