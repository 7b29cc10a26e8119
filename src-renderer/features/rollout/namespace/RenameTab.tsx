import { useState } from 'react';
import type { Applied } from '#features/rollout/model/applied.ts';
import { PHASE_LABELS } from '#features/rollout/model/rename/format.ts';
import type { RenamePlan } from '#features/rollout/model/rename/rename.ts';
import { useCall, useFreshAnswer, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { useNow } from '#renderer/state/now.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { ApplyReportView } from '../compare/ApplyReportView.tsx';
import styles from './namespace.module.css';
import { RehearsalPanel } from './RehearsalPanel.tsx';
import { pathOfTab } from './tabs.ts';
import { TakeBackDialog } from './TakeBackDialog.tsx';

const POLL_MS = 5_000;

interface Names {
  from: string;
  to: string;
}

/** The tab that renames subjects on the running servers in several phases, while their clients keep running. */
export function RenameTab({ from, to }: Names) {
  const [names, setNames] = useState<Names>({ from, to });
  const isNamed = from !== '' && to !== '';
  return (
    <>
      <Panel title="Rename live subjects">
        <form
          className={styles.form}
          onSubmit={(event) => {
            event.preventDefault();
            if (names.from.trim() && names.to.trim()) {
              navigate(pathOfTab('rename', names.from.trim(), names.to.trim()));
            }
          }}
        >
          <Field label="Old name">
            {(ids) => (
              <Input
                {...ids}
                mono
                placeholder="orders.>"
                value={names.from}
                onChange={(text) => setNames({ ...names, from: text })}
              />
            )}
          </Field>
          <Field label="New name">
            {(ids) => (
              <Input
                {...ids}
                mono
                placeholder="shop.order.>"
                value={names.to}
                onChange={(text) => setNames({ ...names, to: text })}
              />
            )}
          </Field>
          <Button type="submit" variant={isNamed ? 'outline' : 'primary'}>
            Plan the rename
          </Button>
        </form>
      </Panel>
      {isNamed ? <PlannedRename from={from} to={to} /> : <EarlierRenames />}
    </>
  );
}

/** Lists earlier renames, so that the user can continue those that have not ended. */
function EarlierRenames() {
  const applied = useTopic('applied.list', null) ?? [];
  const known = new Map(applied.flatMap(({ rename }) => (rename ? [[`${rename.from} ${rename.to}`, rename]] : [])));
  return (
    <div className="alone">
      <EmptyState
        icon="edit"
        title="Rename subjects while clients run"
        actions={
          known.size > 0 &&
          [...known.values()].slice(0, 3).map(({ from, to }) => (
            <Button key={`${from} ${to}`} onPress={() => navigate(pathOfTab('rename', from, to))}>
              Open {from} to {to}
            </Button>
          ))
        }
      >
        Jetlab plans four phases. During them, every client can use either name, and no message is lost.
      </EmptyState>
    </div>
  );
}

function PlannedRename({ from, to }: Names) {
  const [round, setRound] = useState(0);
  // Poll, because the condition that a phase waits for can change at any time.
  const poll = Math.floor(useNow(POLL_MS) / POLL_MS);
  const { answer: plan, error } = useFreshAnswer('rename.plan', { from, to }, `${poll} ${round}`);
  const apply = useCall('rename.apply');
  const [report, setReport] = useState<Parameters<typeof ApplyReportView>[0]['report'] | null>(null);
  const last = useTopic('applied.list', null)?.find(
    ({ rename, takenBackAt, report: { outcome } }) =>
      rename?.from === from && rename.to === to && takenBackAt === null && outcome === 'applied',
  );
  const next = async (anyway: boolean) => {
    if (!plan?.next) return;
    setReport(null);
    const done = await apply.call({ from, to, phase: plan.next, anyway });
    if (done) setReport(done);
    setRound(round + 1);
  };
  if (error) return <ErrorNote error={error} />;
  if (!plan) return <p className="text-3">Reading streams, consumers and mappings</p>;
  return (
    <>
      {apply.error && <ErrorNote error={apply.error} />}
      {report && <ApplyReportView report={report} onClose={() => setReport(null)} />}
      {plan.obstacles.length > 0 && (
        <Note kind="down" title="Change this first">
          {plan.obstacles.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </Note>
      )}
      <Panel title={plan.next === null ? 'The rename has ended' : 'Phases'}>
        <ol className={styles.phases}>
          {plan.phases.map((phase) => (
            <PhaseRow
              key={phase.phase}
              plan={plan}
              phase={phase}
              names={{ from, to }}
              isBusy={apply.isBusy}
              last={phase.phase === last?.rename?.phase ? last : null}
              onApply={next}
            />
          ))}
        </ol>
        {plan.next === null && (
          <p className="text-2 fs-12">
            Designs can still have the old name. Compare one with the cluster, and Jetlab offers to change it.
          </p>
        )}
        {plan.limits.map((text) => (
          <p key={text} className="text-3 fs-12">
            {text}
          </p>
        ))}
      </Panel>
      <RehearsalPanel from={from} to={to} />
      <UsersPanel from={from} to={to} />
    </>
  );
}

interface PhaseRowProps {
  names: Names;
  plan: RenamePlan;
  phase: RenamePlan['phases'][number];
  isBusy: boolean;
  /**
   * The entry in the history of applied changes with which this phase can be undone. It is set only for the phase that
   * was applied last.
   */
  last: Applied | null;
  onApply: (anyway: boolean) => Promise<void>;
}

function PhaseRow({ names, plan, phase: { phase, state, steps }, isBusy, last, onApply }: PhaseRowProps) {
  const { title, about } = PHASE_LABELS[phase];
  const isNext = state === 'next';
  return (
    <li aria-current={isNext ? 'step' : undefined}>
      <Icon
        name={state === 'done' ? 'check' : isNext ? 'arrow' : 'pending'}
        label={state === 'done' ? 'Done' : isNext ? 'Next' : 'Later'}
        className={state === 'done' ? 'text-ok' : isNext ? 'text-accent' : 'text-3'}
      />
      <div>
        <h3>{title}</h3>
        <p className="text-2 fs-12">{about(names)}</p>
        {steps.length > 0 && (
          <ul className={styles.steps}>
            {steps.map((step) => (
              <li key={step.id}>{step.title}</li>
            ))}
          </ul>
        )}
        {isNext && plan.waits.map((text) => <p key={text} className="text-late fs-12">{`Not yet: ${text}`}</p>)}
      </div>
      {last && (
        <span className={styles.actions}>
          <Button icon="restart" onPress={() => openDialog((close) => <TakeBackDialog {...last} onClose={close} />)}>
            Take back
          </Button>
        </span>
      )}
      {isNext && plan.obstacles.length === 0 && (
        <span className={styles.actions}>
          {plan.waits.length > 0 && (
            <HoldButton
              label="Apply anyway"
              hint="apply it although messages can be lost"
              onHeld={() => onApply(true)}
            />
          )}
          <Button variant="primary" busy={isBusy} onPress={() => void onApply(false)}>
            Apply phase
          </Button>
        </span>
      )}
    </li>
  );
}

function UsersPanel({ from, to }: Names) {
  const again = Math.floor(useNow(POLL_MS) / POLL_MS);
  const { answer, error } = useFreshAnswer('rename.users', { from, to }, again);
  if (error) return <ErrorNote error={error} />;
  if (!answer) return null;
  const { users, knowsPublishers, knowsSubscribers } = answer;
  return (
    <Panel title="Who needs the old name" end={counted(users.length, 'use')}>
      {users.length === 0 && knowsPublishers && <p className="text-2">Nobody in the last seconds.</p>}
      {users.length > 0 && (
        <table className={styles.table}>
          <TableHead titles={['Client', 'Node', 'Does', 'Subject', 'Messages']} figures={[4]} />
          <tbody>
            {users.slice(0, 200).map((user) => (
              <tr key={`${user.node} ${user.cid} ${user.does} ${user.subject}`}>
                <th scope="row">{user.client ?? `Client ${user.cid}`}</th>
                <td>{user.node}</td>
                <td>{user.does}</td>
                <td className="mono">{user.subject}</td>
                <td className={`mono ${styles.figure}`}>{count(user.messages)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {!knowsPublishers && (
        <p className="text-3 fs-12">
          Jetlab cannot see who publishes: that needs the lab, without TLS and without WebSocket or MQTT clients.
        </p>
      )}
      {!knowsSubscribers && <p className="text-3 fs-12">This login may not see who subscribes.</p>}
    </Panel>
  );
}
