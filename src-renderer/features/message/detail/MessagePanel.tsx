import { shellWord } from '#basics/text/shell-word.ts';
import type { LiveSource } from '#features/message/model/live.ts';
import type { MessageDetail, StreamFacts } from '#features/message/model/message.ts';
import type { DecodedPayload } from '#features/message/model/payload.ts';
import { copyCommand, menuEntry, useActionTools } from '#renderer/actions/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { ShowTrace } from '#renderer/state/ShowTrace.tsx';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { SubjectText } from '../list/SubjectText.tsx';
import { tailSource } from '../live/index.ts';
import styles from '../messages.module.css';
import { PayloadView } from '../payload/index.ts';
import { publishDrawer } from '../publish/index.ts';
import { storedFull } from '../stored-time.ts';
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
  const loaded = useMessage(stream, seq);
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
        {loaded.at === 'ready' && <DeleteMessage facts={facts} seq={seq} onRemoved={onRemoved} />}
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

function Actions({ stream, message, isBase, onCompare }: ActionsProps) {
  const host = useHost();
  const tools = useActionTools();
  const tail: LiveSource = { kind: 'stream', stream, subject: message.subject, start: 'new' };
  const source = { at: 'message' as const, stream, seq: message.seq };
  const publishAgain = async () => {
    const whole = await host
      .call('payload.read', { source, packing: 'none', offset: 0, length: 2_097_152 })
      .catch((error: unknown) =>
        toast({ tone: 'down', title: 'Jetlab could not read the payload', text: String(error) }),
      );
    if (typeof whole === 'number') return;
    if (whole.size > 2_097_152) {
      toast({
        tone: 'late',
        title: 'This payload is too large to publish again',
        text: 'The limit is 2 MiB. Save the payload as a file instead.',
      });
      return;
    }
    publishDrawer.open({ subject: message.subject, headers: message.headers, payload: whole.base64 });
  };
  const copy = async (what: string, text: string) =>
    announce((await copyText(text)) ? `Copied ${what}` : 'The clipboard is not available.');
  const copyWhole = async () => {
    const request = { form: 'auto' as const, packing: 'none' as const, indent: 0, type: null, maxChars: 1_000_000 };
    const decoded = await host.call('payload.decode', { source, ...request }).catch(() => null);
    await copy('the message', messageText(message, decoded));
  };
  return (
    <>
      <Button size="sm" icon="send" onPress={() => void publishAgain()}>
        Publish again
      </Button>
      <Button size="sm" aria-pressed={isBase} className={cx(isBase && styles.on)} onPress={onCompare}>
        {isBase ? 'Select other' : 'Compare'}
      </Button>
      <Menu
        label="More for this message"
        placement="bottom end"
        groups={[
          { entries: [menuEntry(tailSource, tail, tools)] },
          {
            heading: 'Copy',
            entries: [
              { id: 'all', label: 'Copy message as JSON', onSelect: () => void copyWhole() },
              { id: 'subject', label: 'Copy subject', onSelect: () => void copy('the subject', message.subject) },
              { id: 'seq', label: 'Copy sequence', onSelect: () => void copy('the sequence', String(message.seq)) },
              {
                id: 'cli',
                label: 'Copy as CLI',
                onSelect: () => void copyCommand(tools.world, `nats stream get ${shellWord(stream)} ${message.seq}`),
              },
            ],
          },
        ]}
      >
        <IconButton icon="more" label="More for this message" variant="outline" size="sm" />
      </Menu>
    </>
  );
}

/** A message as JSON for the clipboard. Leaves out a binary payload. */
function messageText(message: MessageDetail, payload: DecodedPayload | null): string {
  const isText = payload !== null && (payload.form === 'json' || payload.form === 'text') && payload.problem === null;
  return JSON.stringify(
    {
      seq: message.seq,
      subject: message.subject,
      time: message.time,
      headers: message.headers,
      ...(isText ? { payload: payload.text } : { payloadBytes: message.size }),
      ...(payload?.isCut ? { payloadIsCut: true } : {}),
    },
    null,
    2,
  );
}
