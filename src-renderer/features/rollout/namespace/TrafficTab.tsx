import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { fieldLines } from '#features/rollout/model/traffic/payload-shape.ts';
import type { TrafficReport, TrafficWatch } from '#features/rollout/model/traffic/traffic.ts';
import { createDesign } from '#renderer/features/design/document/design-files.ts';
import { useCall, useFreshAnswer, useHost, useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes, count, counted, percent } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import styles from './namespace.module.css';

const LENGTHS = [
  { id: '60', label: '1 min' },
  { id: '600', label: '10 min' },
  { id: '3600', label: '1 h' },
  { id: '86400', label: '1 day' },
] as const;
const NO_PLAN = '*';
const REFRESH_MS = 3_000;
const MAX_SHOWN = 300;

/**
 * The tab that shows which subjects are in use on the servers: how often, by which clients, and with which payloads.
 */
export function TrafficTab() {
  const watch = useTopic('traffic.watch', null);
  const designs = useTopic('design.files', null) ?? [];
  const [plan, setPlan] = useState(NO_PLAN);
  const isRunning = watch?.at === 'running';
  const now = useNow(REFRESH_MS);
  const asked =
    watch === undefined || watch.at === 'idle' ? undefined : { plan: plan === NO_PLAN ? null : { id: plan } };
  const again = isRunning ? Math.floor(now / REFRESH_MS) : watch?.at === 'ended' ? watch.endedAt : null;
  const { answer: report, error } = useFreshAnswer('traffic.report', asked, again ?? '');
  return (
    <>
      <Panel title="Listen to the traffic" end={watch && watch.at !== 'idle' ? <WatchState watch={watch} /> : null}>
        <WatchForm isRunning={isRunning} />
      </Panel>
      {watch?.at === 'idle' && (
        <div className="alone">
          <EmptyState icon="live" title="Nothing heard yet">
            Jetlab listens for the time that you choose, also while this window is closed. The servers send it a limited
            number of messages, and it keeps no payload.
          </EmptyState>
        </div>
      )}
      {watch && watch.at !== 'idle' && watch.error && <ErrorNote error={watch.error as ErrorData} />}
      {watch?.at === 'ended' && watch.unsaved && (
        <Note kind="late" title="Not saved">
          {watch.unsaved}
        </Note>
      )}
      {error && <ErrorNote error={error} />}
      {report && (
        <Panel
          title={counted(report.rows.filter(({ messages }) => messages > 0).length, 'subject')}
          end={
            <span className={styles.actions}>
              <Select
                label="Compare with a design"
                size="sm"
                options={[
                  { id: NO_PLAN, label: 'Compare with no design' },
                  ...designs.map(({ id }) => ({ id, label: `Compare with ${id}` })),
                ]}
                value={plan}
                onChange={setPlan}
              />
              <CreateButton report={report} />
            </span>
          }
        >
          <TrafficTable report={report} />
        </Panel>
      )}
    </>
  );
}

function WatchForm({ isRunning }: { isRunning: boolean }) {
  const [seconds, setSeconds] = useState<(typeof LENGTHS)[number]['id']>('60');
  const [subject, setSubject] = useState('>');
  const start = useCall('traffic.start');
  const stop = useCall('traffic.stop');
  const error = start.error ?? stop.error;
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        void start.call({ seconds: Number(seconds), subject: subject.trim() || '>' });
      }}
    >
      <Field label="For">
        {() => <Segmented label="For" options={LENGTHS} value={seconds} onChange={setSeconds} isDisabled={isRunning} />}
      </Field>
      <Field label="Subjects">
        {(ids) => <Input {...ids} mono value={subject} onChange={setSubject} disabled={isRunning} />}
      </Field>
      {isRunning ? (
        <Button icon="stop" busy={stop.isBusy} onPress={() => void stop.call(null)}>
          Stop listening
        </Button>
      ) : (
        <Button type="submit" variant="primary" icon="live" busy={start.isBusy}>
          Listen
        </Button>
      )}
      {error && <ErrorNote error={error} />}
    </form>
  );
}

function WatchState({ watch }: { watch: Exclude<TrafficWatch, { at: 'idle' }> }) {
  const share = watch.share > 0.99 ? '' : `, listened ${percent(watch.share * 100)} of the time`;
  return (
    <span role="status">
      {counted(watch.messages, 'message')}
      {share},{' '}
      {watch.at === 'running' ? `until ${dateAndClock(watch.until)}` : `ended ${dateAndClock(watch.endedAt ?? 0)}`}
    </span>
  );
}

function CreateButton({ report }: { report: TrafficReport }) {
  const host = useHost();
  return (
    <Button size="sm" icon="designer" onPress={() => void createDesign(host, 'discovered', report.text)}>
      Create design
    </Button>
  );
}

function TrafficTable({ report }: { report: TrafficReport }) {
  const observed = report.rows.filter(({ messages }) => messages > 0);
  const names = (isKnown: boolean, all: readonly string[]): string =>
    !isKnown ? 'Not known' : all.length === 0 ? 'None with a name' : all.join(', ');
  return (
    <div className="stack">
      {report.silent.length > 0 && (
        <Note kind="plain" title={`${counted(report.silent.length, 'planned subject')} without a message`}>
          <span className="mono">{report.silent.slice(0, 20).join(', ')}</span>
        </Note>
      )}
      {observed.length === 0 ? (
        <p className="text-3">No message yet.</p>
      ) : (
        <table className={styles.table}>
          <TableHead
            titles={['Subject', 'Per second', 'Size', 'Payload', 'Publishers', 'Subscribers']}
            figures={[1, 2]}
          />
          <tbody>
            {observed.slice(0, MAX_SHOWN).map((row) => (
              <tr key={row.subject}>
                <th scope="row">
                  <span className="mono">{row.subject}</span>{' '}
                  {row.isPlanned === false && (
                    <Chip kind="late" icon="plus">
                      Not in the plan
                    </Chip>
                  )}
                  {row.news.map((text) => (
                    <p key={text} className="text-late">
                      {text}
                    </p>
                  ))}
                </th>
                <td className={`mono ${styles.figure}`}>
                  {row.perSecond < 10 ? row.perSecond.toFixed(2) : count(Math.round(row.perSecond))}
                </td>
                <td className={`mono ${styles.figure}`}>{bytes(row.size)}</td>
                <td>
                  {row.schema === null ? (
                    row.form
                  ) : (
                    <details>
                      <summary>{row.form}</summary>
                      {fieldLines(row.schema).map((line) => (
                        <p key={line} className="mono">
                          {line}
                        </p>
                      ))}
                    </details>
                  )}
                </td>
                <td>{names(row.publishers.length > 0, row.publishers)}</td>
                <td>{names(report.knowsSubscribers, row.subscribers)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {report.knowsPublishers && observed.some(({ publishers }) => publishers.length === 0) && (
        <p className="text-3">Jetlab looks for publishers only now and then, so it can miss a short burst.</p>
      )}
      {observed.length > MAX_SHOWN && <p className="text-3">The {MAX_SHOWN} busiest subjects.</p>}
      {report.left > 0 && (
        <p className="text-3">{counted(report.left, 'message')} had more different subjects than Jetlab keeps.</p>
      )}
    </div>
  );
}
