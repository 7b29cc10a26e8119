import { useState, type ReactNode } from 'react';
import { KEPT_BYTES, type Call, type CallDetail, type CallFrame } from '#broker/observe/call/model/call.ts';
import { InlinePayload } from '#renderer/features/message/publish/index.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { consumerPath, streamPath } from '#renderer/state/paths.ts';
import { ShowTrace } from '#renderer/state/ShowTrace.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { TabBar, TabPanel, Tabs } from '#renderer/ui/Tabs.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import { Tooltip } from '#renderer/ui/Tooltip.tsx';
import { DeliverAgain } from '../run/DeliverAgain.tsx';
import { CallOutput } from '../run/Output.tsx';
import { sendAgainOf } from './call-menu.ts';
import { hasTrace, headersOf, partsOf, replyOf } from './call-view.ts';
import { CallFrames } from './CallFrames.tsx';
import styles from './CallInspector.module.css';
import { CallResult } from './CallRow.tsx';
import { useCallPage } from './use-call-page.ts';

interface CallInspectorProps {
  id: number;
  onClose: () => void;
  /** In a trace: the name of its span, what stands above the call, and in the place of "Show trace". */
  ofSpan?: { title: string; lead: ReactNode; action: ReactNode };
}

/** One call, decoded or as its frames. It follows the call until that has its result, and stays after the log has dropped it. */
export function CallInspector({ id, onClose, ofSpan }: CallInspectorProps) {
  const [tab, setTab] = useState<'decoded' | 'frames'>('decoded');
  const row = useCallPage({ ids: [id] }, null)?.calls.find((call) => call.id === id);
  const [state, setState] = useState('');
  const newest = row && `${row.outcome} ${row.result} ${row.resultNote}`;
  if (newest !== undefined && newest !== state) setState(newest);
  const { answer: detail, error } = useAnswer('calls.detail', { id }, { again: state });
  return (
    <Inspector
      label="Call"
      width="lg"
      head={
        <>
          <h2 className={ofSpan ? 'ellipsis' : 'nowrap'}>{ofSpan?.title ?? detail?.call.operation ?? 'Call'}</h2>
          {detail && <SafeText text={detail.call.target} className={styles.target} />}
        </>
      }
      foot={
        detail &&
        hasTrace(detail.call) && (
          <>
            {ofSpan?.action ?? <ShowTrace start={{ call: id }} size="md" />}
            {['publish', 'request'].includes(detail.call.operation) && <SendAgain {...detail} />}
            {/^(?:handle|receive)/.test(detail.call.operation) && (
              <DeliverAgain call={detail.call} isInTrace={ofSpan !== undefined} />
            )}
          </>
        )
      }
      onClose={onClose}
    >
      {error && (
        <Section>
          <Note kind="late" title={error.message}>
            {error.help}
          </Note>
        </Section>
      )}
      {detail && (
        <Tabs selected={tab} onSelect={setTab}>
          <TabBar
            label="Call"
            tabs={[
              { id: 'decoded', label: 'Decoded' },
              { id: 'frames', label: 'Frames', count: detail.frames.length + detail.moreFrames },
            ]}
          />
          <TabPanel id="decoded" className={styles.panel}>
            {ofSpan?.lead}
            <Decoded {...detail} />
          </TabPanel>
          <TabPanel id="frames" className={styles.panel}>
            <CallFrames {...detail} />
          </TabPanel>
        </Tabs>
      )}
    </Inspector>
  );
}

function Decoded({ call, frames }: CallDetail) {
  const { first, answer } = partsOf(frames);
  const isSent = first?.from === 'program';
  return (
    <>
      <Result call={call} />
      <CallOutput call={call} />
      {first && <Message title={isSent ? 'Sent' : 'Received'} frame={first} subject={call.subject} />}
      {answer && <Message title="Answer" frame={answer} />}
    </>
  );
}

function Result({ call }: { call: Call }) {
  const { at, program, node, subject, outcome, durationMs, stream, sequence, consumer, delivery } = call;
  const isUnheard = outcome === 'not-received' || outcome === 'no-responders';
  const now = useAnswer('calls.whoGets', isUnheard ? { subject } : undefined, { again: call.id });
  return (
    <Section title="Result" end={durationMs !== null && <span className="text-3">after {length(durationMs)}</span>}>
      <p className={styles.result}>
        <CallResult call={call} />
      </p>
      {isUnheard && (
        <p className="text-2 fs-12" role="status">
          {now.isCurrent ? (now.answer ?? now.error?.message) : 'Asking the servers…'}
        </p>
      )}
      <Facts
        rows={[
          ['Program', <SafeText key="program" text={`${program} on ${node}`} />],
          ['Began', clockMs(at)],
          stream !== null && [
            'Stream',
            <PathLink key="stream" to={streamPath(stream)}>
              {stream}
            </PathLink>,
          ],
          sequence !== null && ['Sequence', count(sequence)],
          stream !== null &&
            consumer !== null && [
              'Consumer',
              <PathLink key="consumer" to={consumerPath(stream, consumer)}>
                {consumer}
              </PathLink>,
            ],
          delivery !== null && ['Delivery', count(delivery)],
        ]}
      />
    </Section>
  );
}

function Message({ title, frame, subject }: { title: string; frame: CallFrame; subject?: string }) {
  const { status, pairs } = headersOf(frame);
  const reply = replyOf(frame);
  const { payload, size } = frame;
  const rows = [
    ...(subject === undefined ? [] : [['Subject', subject]]),
    ...(reply === null ? [] : [['Reply to', reply]]),
    ...(status === '' ? [] : [['Status', status]]),
    ...pairs,
  ];
  return (
    <>
      <Section title={title} end={<span className="text-3 mono">{clockMs(frame.at)}</span>}>
        {rows.length > 0 && (
          <dl className={styles.pairs}>
            {rows.map(([name = '', value = ''], at) => (
              <div key={at}>
                <dt>
                  <SafeText text={name} />
                </dt>
                <dd>
                  <SafeText text={value} className="mono" />
                </dd>
              </div>
            ))}
          </dl>
        )}
        {size === 0 && <p className="text-3 fs-12">No payload</p>}
        {size > 0 && payload === null && (
          <p className="text-3 fs-12">The payload can hold credentials, and is not kept.</p>
        )}
        {size > KEPT_BYTES && payload !== null && (
          <p className="text-3 fs-12">The log has the start of {bytes(size)}.</p>
        )}
      </Section>
      {payload && (
        <div className={size > 200 ? styles.payload : styles.shortPayload}>
          <InlinePayload
            payload={payload}
            label={`Payload: ${title}`}
            scope="calls"
            {...(subject !== undefined && size <= KEPT_BYTES && { subject })}
          />
        </div>
      )}
    </>
  );
}

/** Opens a publish or request in the Publish drawer. */
function SendAgain(detail: CallDetail) {
  const open = sendAgainOf(detail);
  const isWhole = open !== null;
  return (
    <>
      <span className="grow text-3 fs-12">{isWhole ? '' : 'The log lacks a part of it'}</span>
      <Tooltip content="Without Nats-Msg-Id and masked headers">
        <Button icon="send" isDisabled={!isWhole} onPress={() => open?.()}>
          Send again
        </Button>
      </Tooltip>
    </>
  );
}
