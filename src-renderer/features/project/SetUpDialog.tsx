import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { idOf } from '#features/config/model/asset-change.ts';
import { recreateSteps } from '#features/project/model/recreate-steps.ts';
import { isUndoable, sourceOf, titleOf, type ProjectChange, type SetUp } from '#features/project/model/set-up.ts';
import { useHost, useWork } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from './SetUpDialog.module.css';
import { useProjectPlan } from './use-project-plan.ts';

const MARKS = { create: 'plus', update: 'edit', delete: 'trash' } as const;

/**
 * Shows how the lab differs from the project's files, and updates the lab to match them, like `jetlab up` and `up
 * --apply`.
 */
export function SetUpDialog({ onClose }: { onClose: () => void }) {
  const host = useHost();
  const { project, plan, error: planError, isCurrent } = useProjectPlan();
  const { isBusy, error, run } = useWork('project.setUp');
  const [confirmed, setConfirmed] = useState<readonly string[]>([]);
  const [failures, setFailures] = useState<SetUp['failures'] | null>(null);
  const changes = plan?.changes ?? [];
  const isConfirmed = (change: ProjectChange): boolean => confirmed.includes(confirmationOf(change));
  const possible = changes.filter((change) => change.refused.length === 0 && (!change.question || isConfirmed(change)));
  const missing = possible.filter(({ does }) => does === 'create');
  const setUp = (apply: boolean) =>
    void run(async () => {
      const confirm = changes.filter(isConfirmed).map(({ name }) => name);
      const result = await host.call('project.setUp', { apply, confirm });
      report(result);
      if (result.failures.length === 0) onClose();
      else setFailures(result.failures.map(withWindowHelp));
    });
  const isEqual = plan !== null && changes.length + plan.failures.length + plan.remarks.length === 0;
  const button = { size: 'lg', busy: isBusy, isDisabled: !isCurrent } as const;
  return (
    <Dialog
      title="Set up the lab"
      icon="download"
      size="lg"
      onClose={onClose}
      footer={
        <>
          {missing.length > 0 && (
            <Button
              {...button}
              variant={possible.length > missing.length ? 'outline' : 'primary'}
              onPress={() => setUp(false)}
            >
              Create what is missing
            </Button>
          )}
          {possible.length > missing.length && (
            <Button {...button} variant="primary" onPress={() => setUp(true)}>
              Apply {counted(possible.length, 'change')}
            </Button>
          )}
        </>
      }
    >
      <div className="grid gap-8">
        {project?.problems.map(({ line, text }) => (
          <Note key={`${line} ${text}`} kind="down" title={`jetlab.yaml, line ${line}: ${text}.`} />
        ))}
        {[error ?? planError ?? [], failures ?? plan?.failures ?? []].flat().map((failure) => (
          <ErrorNote key={failure.message} error={failure as ErrorData} />
        ))}
        {plan === null && !planError && project?.problems.length === 0 && (
          <p className="text-2">Jetlab compares the lab with the files when the lab is ready.</p>
        )}
        {isEqual && <Note kind="ok" title="The lab is as the project says." />}
        <ul className={styles.changes} aria-label="Differences">
          {changes.map((change) => (
            <Change
              key={idOf(change)}
              change={change}
              isConfirmed={isConfirmed(change)}
              onConfirm={(isOn) => {
                const key = confirmationOf(change);
                setConfirmed(isOn ? [...confirmed, key] : confirmed.filter((other) => other !== key));
              }}
            />
          ))}
        </ul>
        {plan?.remarks.map((text) => (
          <Note key={text} kind="late">
            {text}
          </Note>
        ))}
      </div>
    </Dialog>
  );
}

/**
 * Returns a key for a change that the user has confirmed. If the project's files then ask for a different change, the
 * key differs, and the user must confirm again.
 */
function confirmationOf({ name, does, fields }: ProjectChange): string {
  return JSON.stringify([name, does, fields]);
}

interface ChangeProps {
  change: ProjectChange;
  isConfirmed: boolean;
  onConfirm: (isConfirmed: boolean) => void;
}

function Change({ change, isConfirmed, onConfirm }: ChangeProps) {
  const { kind, name, does, fields, refused, loses, question } = change;
  const steps = recreateSteps(change);
  return (
    <li>
      <Icon name={MARKS[does]} size={14} label={does} />
      <span className="breaks">
        {kind} <b className="mono">{name}</b>
      </span>
      <span className="text-3 fs-12">{does === 'delete' ? `no longer in ${change.file}` : sourceOf(change)}</span>
      <div className={styles.details}>
        {fields.map(({ field, from, to }) => (
          <p key={field} className="mono breaks">
            <span className="text-2">{field}</span> {from} → {to}
          </p>
        ))}
        {refused.map((reason) => (
          <p key={reason} className="text-down">
            The server refuses this: {reason}.
          </p>
        ))}
        {steps !== null && <p className="text-2 breaks">{steps}</p>}
        {loses.map((lost) => (
          <p key={lost} className="text-late">
            Loses: {lost}.
          </p>
        ))}
        {question !== null && refused.length === 0 && (
          <Checkbox isOn={isConfirmed} onChange={onConfirm}>
            {question} {does === 'delete' ? 'Delete' : 'Change'} {name} anyway
          </Checkbox>
        )}
      </div>
    </li>
  );
}

function report({ made, applied, remarks }: SetUp): void {
  const parts = [
    ...(made.length > 0 ? [`Made ${made.join(', ')}`] : []),
    ...(applied.length > 0 ? [`Changed ${applied.map(titleOf).join(', ')}`] : []),
  ];
  const action = applied.some(isUndoable) && { label: 'Undo in History', run: () => navigate('/namespace/history') };
  if (parts.length > 0)
    toast({ tone: 'plain', title: parts.join('. '), text: remarks.join(' '), ...(action && { action }) });
}

/**
 * Replaces the host's help text, which names a command line flag. In this dialog each change has a checkbox instead.
 */
function withWindowHelp(failure: SetUp['failures'][number]): SetUp['failures'][number] {
  if (failure.code !== 'set-up-unconfirmed') return failure;
  return { ...failure, help: 'To do it, select the checkbox of this change below, and apply again.' };
}
