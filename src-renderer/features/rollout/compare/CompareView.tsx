import { useEffect, useEffectEvent, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { environmentNames, environmentOn } from '#features/design/model/environment.ts';
import { endedSubjects, formatEnded } from '#features/rollout/model/apply/ended-subjects.ts';
import { stepsToConfirm } from '#features/rollout/model/apply/permanent-steps.ts';
import type { ApplyReport, DesignStep } from '#features/rollout/model/reports.ts';
import { matches, shownKeys } from '#renderer/actions/index.ts';
import { pathOfDesign } from '#renderer/features/design/designer-path.ts';
import { saver } from '#renderer/features/design/document/design-saver.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { useLint } from '#renderer/features/design/lint/lint-store.ts';
import { EnvironmentSelect } from '#renderer/features/design/parts/EnvironmentSelect.tsx';
import { useFreshAnswer, useHost, useTopic } from '#renderer/host/index.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { useConfirmation } from '#renderer/ui/use-confirmation.tsx';
import { pathOfTab } from '../namespace/tabs.ts';
import { ApplyReportView } from './ApplyReportView.tsx';
import styles from './CompareView.module.css';
import { Differences } from './Differences.tsx';
import { IrreversibleNote } from './IrreversibleNote.tsx';
import { KeptRenames } from './KeptRenames.tsx';

/** Compares the design with the cluster, shows the steps that would apply it, and afterwards their result. */
export function CompareView({ id }: { id: string }) {
  const design = useDesign((state) => state.history?.design);
  const [environment, setEnvironment] = useState(() => (design ? environmentOn(design, currentTarget()) : null));
  return (
    <div className={styles.area} role="region" aria-label="Compare with cluster" tabIndex={-1}>
      {design && environmentNames(design).length > 0 && (
        <EnvironmentSelect design={design} value={environment} onChange={setEnvironment} />
      )}
      <Comparison key={environment} id={id} environment={environment} />
    </div>
  );
}

function Comparison({ id, environment }: { id: string; environment: string | null }) {
  const host = useHost();
  const design = useDesign((state) => state.history?.design);
  const errors = useLint((state) => state.report?.blocking ?? 0);
  const phase = useTopic('lab.snapshot', null)?.phase;
  const configs = useTopic('stream.configVersion', null);
  const [removing, setRemoving] = useState<ReadonlySet<string>>(new Set());
  /** The error of the last attempt to apply the design. It stays on screen during the next comparison. */
  const [failure, setFailure] = useState<ErrorData | null>(null);
  const [report, setReport] = useState<ApplyReport | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [isDespite, setDespite] = useState(false);
  const { confirm, dialog } = useConfirmation();
  const [round, setRound] = useState(0);
  const input = { design: { id }, remove: [...removing], environment };
  // The host compares the saved design, so the first round waits for the save.
  useEffect(() => void saver.flush().then(() => setRound((value) => value + 1)), [design]);
  const { answer: comparison, error } = useFreshAnswer(
    'design.compare',
    round === 0 || isBusy ? undefined : input,
    `${round} ${phase} ${configs}`,
  );

  const apply = async () => {
    setBusy(true);
    setFailure(null);
    setReport(null);
    try {
      await saver.flush();
      const asked = stepsToConfirm(steps);
      const question = {
        title: 'Apply the design',
        word: (asked.length === 1 ? asked[0]?.name : undefined) ?? 'apply',
        confirmLabel: 'Apply the design',
        children: <IrreversibleNote steps={asked} />,
      };
      if (asked.length > 0 && !(await confirm(question))) return;
      const done = await host.call('design.apply', { ...input, digest: comparison?.digest });
      setReport(done);
      setRemoving(new Set());
      announce(outcomeLabels[done.outcome]);
    } catch (thrown) {
      setFailure(toErrorData(thrown, 'design.apply'));
    } finally {
      setBusy(false);
      setRound((value) => value + 1);
    }
  };

  const steps = comparison?.steps ?? [];
  const refused = steps.filter((step) => step.refused.length > 0);
  const final = steps.filter((step) => step.irreversible !== null);
  const ended = design && comparison ? endedSubjects(design, comparison.differences) : [];
  const renamed = ended.find((subject) => subject.now !== null);
  const losing = steps.filter((step) => step.loses.length > 0 && step.irreversible === null);
  const deletes = losing.some(({ kind }) => kind === 'stream');
  const blocked =
    errors > 0 && !isDespite
      ? `First correct ${counted(errors, 'lint error')}.`
      : refused.length > 0
        ? `The server will refuse ${counted(refused.length, 'step')}.`
        : null;
  const canApply = comparison !== null && steps.length > 0 && blocked === null && !isBusy;
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (!canApply || !matches(event, 'Mod+Shift+Enter')) return;
    event.preventDefault();
    void apply();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
  return (
    <>
      {error && (
        <ErrorNote
          error={error}
          actions={
            error.code === 'design-incomplete' ? (
              <Button size="sm" onPress={() => navigate(pathOfDesign(id, 'text'))}>
                Open text
              </Button>
            ) : (
              <Button size="sm" onPress={() => setRound(round + 1)}>
                Compare again
              </Button>
            )
          }
        />
      )}
      {dialog}
      {failure && <ErrorNote error={failure} />}
      {report && <ApplyReportView report={report} onClose={() => setReport(null)} />}
      {!comparison && !error && (
        <p className={styles.quiet}>Loading streams, consumers, mappings and users from the cluster</p>
      )}
      {comparison && (
        <>
          <section className={styles.block} aria-label="Steps">
            <header className={styles.head}>
              <h2>
                {steps.length > 0
                  ? `${counted(steps.length, 'step')} to apply`
                  : comparison.mappedAway.length > 0 || comparison.differences.some(({ skipped }) => skipped)
                    ? 'There is nothing to apply'
                    : 'The cluster matches the plan'}
              </h2>
              <span className={styles.end}>
                {blocked && <span className={styles.quiet}>{blocked}</span>}
                {errors > 0 && steps.length > 0 && (
                  <Switch isOn={isDespite} onChange={setDespite}>
                    Apply despite errors
                  </Switch>
                )}
                <Button size="sm" variant="quiet" icon="restart" onPress={() => setRound(round + 1)}>
                  Compare again
                </Button>
                {canApply && <Keys keys={shownKeys('Mod+Shift+Enter')} />}
                <Button variant="primary" busy={isBusy} isDisabled={!canApply && !isBusy} onPress={() => void apply()}>
                  {steps.length === 0 ? 'Apply' : `Apply ${counted(steps.length, 'change')}`}
                </Button>
              </span>
            </header>
            {design && <KeptRenames {...comparison} design={design} />}
            <IrreversibleNote steps={steps} />
            {ended.length > 0 && (
              <Note
                kind="late"
                title={`After this, no stream stores ${ended.map(formatEnded).join('; ')}`}
                actions={
                  renamed && (
                    <Button size="sm" onPress={() => navigate(pathOfTab('rename', renamed.subject, renamed.now ?? ''))}>
                      {`Rename ${renamed.subject} while clients run`}
                    </Button>
                  )
                }
              >
                Applications that still publish there lose messages.
              </Note>
            )}
            {losing.length > 0 && (
              <Note kind="late" title={deletes ? 'This deletes stored data' : 'This affects clients'}>
                {losing.map(lossOf).join('. ')}.
                {deletes && ' Jetlab makes a backup first and restores it if a later step fails.'}
              </Note>
            )}
            {steps.length > 0 && (
              <ol className={styles.steps}>
                {steps.map((step) => (
                  <StepRow key={step.id} step={step} />
                ))}
              </ol>
            )}
            <p className={styles.quiet}>
              If a step fails, Jetlab undoes the earlier steps{final.length > 0 && ', if possible'}. Parts that exist
              only in the cluster stay, unless you select them below.
            </p>
          </section>
          <Differences
            differences={comparison.differences}
            removing={removing}
            onRemove={(key, isTicked) => {
              const next = new Set(removing);
              if (isTicked) next.add(key);
              else next.delete(key);
              setRemoving(next);
            }}
          />
        </>
      )}
    </>
  );
}

const outcomeLabels: Record<ApplyReport['outcome'], string> = {
  'nothing-to-do': 'No changes to apply',
  applied: 'Applied',
  refused: 'Refused. Nothing changed',
  'rolled-back': 'A step failed. Jetlab undid the earlier steps',
  half: 'A step failed. Jetlab could not undo all earlier steps',
};

function lossOf({ name, loses }: DesignStep): string {
  return `${name}: ${loses.join(', ')}`;
}

export function StepRow({ step }: { step: DesignStep }) {
  return (
    <li className={styles.step}>
      <Icon
        name={
          step.does === 'delete'
            ? 'trash'
            : step.does === 'create'
              ? 'plus'
              : step.does === 'reload'
                ? 'restart'
                : 'edit'
        }
        size={14}
      />
      <span className={styles.title}>{step.title}</span>
      {step.refused.map((why) => (
        <Chip key={why} kind="down" icon="error">
          {why}
        </Chip>
      ))}
      {step.loses.map((why) => (
        <Chip key={why} kind={step.irreversible === null ? 'late' : 'down'} icon="warn">
          {step.irreversible === null ? why : `${why} (cannot be undone)`}
        </Chip>
      ))}
    </li>
  );
}
