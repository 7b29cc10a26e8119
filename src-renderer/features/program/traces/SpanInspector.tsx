import { visibleText } from '#basics/text/visible-text.ts';
import { lengthOf } from '#broker/observe/trace/model/trace-text.ts';
import { describeTie, nameOfSpan, type Span, type Trace } from '#broker/observe/trace/model/trace.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { callsPath, consumerPath, streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { ShowTrace } from '#renderer/state/ShowTrace.tsx';
import { bytesOf } from '#renderer/ui/base64.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import { CallInspector } from '../calls/CallInspector.tsx';
import { filterCalls } from '../calls/calls-store.ts';
import { explainTie, isSpan, keyOf, rowsOf, type TraceRow } from './span-view.ts';
import styles from './TraceView.module.css';

interface SpanInspectorProps {
  trace: Trace;
  selected: string;
  onSelect: (key: string | null) => void;
}

/** The most deliveries that are listed, and the most calls that "Show in the list" shows. */
const [MAX_DELIVERIES, MAX_CALLS] = [20, 100];

/** The selected row of a trace: its tie, and its call if it has one. */
export function SpanInspector({ trace, selected, onSelect }: SpanInspectorProps) {
  const row = rowsOf(trace).find((each) => keyOf(each) === selected);
  const close = () => onSelect(null);
  if (row === undefined) return null;
  if (!isSpan(row) || row.call === null) {
    return (
      <Inspector
        label="Span"
        width="lg"
        head={<h2 className="ellipsis">{isSpan(row) ? nameOfSpan(row) : row.title}</h2>}
        onClose={close}
      >
        <WithoutCall row={row} now={trace.readAt} />
        {isSpan(row) && <TieOf span={row} />}
        {isSpan(row) && row.message && <SavedMessage {...row.message} />}
      </Inspector>
    );
  }
  const { call } = row;
  const showInList = () => {
    const ids = trace.spans
      .slice(Math.max(0, row.id - MAX_CALLS / 2))
      .flatMap((span) => span.call ?? [])
      .slice(0, MAX_CALLS);
    filterCalls({ evidence: { title: `Trace of ${trace.title}`, ids }, selected: call });
    navigate(callsPath());
  };
  const lead = (
    <>
      <TieOf span={row} />
      <Deliveries span={row} trace={trace} onSelect={onSelect} />
    </>
  );
  const action = (
    <>
      <Button onPress={showInList}>Show in the list</Button>
      {(trace.isCut || !row.isCounted) && <ShowTrace start={{ call }} size="md" iconLabel="Show the trace from here" />}
    </>
  );
  return (
    <CallInspector
      key={call}
      id={call}
      onClose={close}
      ofSpan={{ title: visibleText(`${row.program} ${row.name}`), lead, action }}
    />
  );
}

function SavedMessage({ headers, payload }: NonNullable<Span['message']>) {
  const body = payload === null ? 'The case does not have the payload.' : new TextDecoder().decode(bytesOf(payload));
  return (
    <Section title="Message">
      <Code label="Message" text={`${headers}${body}`.split(/\r?\n/).map(visibleText).join('\n')} wrap />
    </Section>
  );
}

function TieOf({ span: { tie } }: { span: Span }) {
  if (tie === null) return null;
  return (
    <Section title="Tied by" end={<span className="text-2">{describeTie(tie)}</span>}>
      <p className="text-2 fs-12">{explainTie(tie)}</p>
    </Section>
  );
}

function WithoutCall({ row, now }: { row: TraceRow; now: number }) {
  const { stream = null, sequence = null, consumer = null } = isSpan(row) ? row : {};
  const took = lengthOf(row, now);
  return (
    <Section>
      <Facts
        rows={[
          row.result !== '' && ['Result', <SafeText key="result" text={row.result} />],
          row.kind !== 'absence' && ['Began', clockMs(row.at)],
          took !== '' && ['Took', took],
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
        ]}
      />
    </Section>
  );
}

/** All deliveries of a message by one consumer, if there are several. */
function Deliveries({ span, trace, onSelect }: { span: Span } & Omit<SpanInspectorProps, 'selected'>) {
  const all = trace.spans.filter(
    ({ kind, parent, consumer }) => kind === 'input' && parent === span.parent && consumer === span.consumer,
  );
  if (span.consumer === null || all.length < 2 || span.kind !== 'input') return null;
  const first = Math.max(0, Math.min(all.indexOf(span) - MAX_DELIVERIES / 2, all.length - MAX_DELIVERIES));
  return (
    <Section title="Deliveries" end={<span className="text-3">{count(all.length)}</span>}>
      <ol>
        {all.slice(first, first + MAX_DELIVERIES).map((each) => (
          <li key={each.id}>
            <button
              type="button"
              className={styles.attempt}
              aria-current={each === span}
              onClick={() => onSelect(keyOf(each))}
            >
              <span className="mono">{each.delivery}</span>
              <span className="ellipsis">{each.result}</span>
              <span className="mono text-3">+{length(Math.max(0, each.at - trace.at))}</span>
              <span className="mono">{length((each.endedAt ?? trace.readAt) - each.at)}</span>
            </button>
          </li>
        ))}
      </ol>
    </Section>
  );
}
