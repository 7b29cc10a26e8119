import { useState } from 'react';
import { isSameValue } from '#features/config/model/config-diff.ts';
import { valueText } from '#features/design/model/compare/value-text.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { EnvironmentRow } from '#features/rollout/model/apply/environments.ts';
import { removalOf, repairDesign } from '#features/rollout/model/apply/repair.ts';
import type { ApplyReport } from '#features/rollout/model/reports.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { useAnswer, useCall } from '#renderer/host/index.ts';
import { currentTarget, openTarget } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { ApplyReportView } from '../compare/ApplyReportView.tsx';
import { StepRow } from '../compare/CompareView.tsx';
import { IrreversibleNote } from '../compare/IrreversibleNote.tsx';
import type { Side } from './sides.ts';

interface RepairDialogProps {
  row: EnvironmentRow;
  sides: readonly Side[];
  /**
   * The URL path of this comparison. If the fix requires switching the window to another cluster, the comparison is
   * reopened there from this path.
   */
  path: string;
  onRepaired: () => void;
  onClose: () => void;
}

/**
 * Fixes one difference of a comparison: shows the steps that make one cluster or environment match another, and applies
 * them.
 */
export function RepairDialog({ row, sides, path, onRepaired, onClose }: RepairDialogProps) {
  const { kind, name, presence } = row;
  const repairs = repairsOf(row, sides);
  const [chosen, setChosen] = useState(0);
  const [report, setReport] = useState<ApplyReport | null>(null);
  const { from = 0, to = 0 } = repairs[chosen] ?? {};
  const [source, target] = [sides[from], sides[to]] as [Side, Side];
  const design = useDesign((state) => state.history?.design);
  const part = useAnswer('environment.part', { site: source.site, kind, name });
  const text = part.isCurrent ? part.answer?.text : undefined;
  const isHere = target.site === currentTarget();
  const request =
    isHere && text !== undefined
      ? { design: { text }, remove: presence[from] === 'missing' ? [removalOf(row)] : [] }
      : undefined;
  const apply = useCall('design.apply');
  const [attempts, setAttempts] = useState(0);
  const compared = useAnswer('design.compare', request, { again: attempts });
  const steps = request && compared.isCurrent ? compared.answer?.steps : undefined;
  const fields =
    presence[to] === 'there' ? row.fields.filter(({ values }) => !isSameValue(values[from], values[to])) : [];
  const wanted = text === undefined ? null : parseDesign(text).design;
  const { site } = target;
  const edit =
    typeof site === 'object' && site !== null && design && wanted
      ? repairDesign(
          design,
          site.environment,
          row,
          wanted,
          fields.map((field) => field.field),
        )
      : null;
  const isElsewhere = !isHere && (site === null || typeof site === 'string');
  const canDo =
    isElsewhere ||
    edit !== null ||
    (steps !== undefined && steps.length > 0 && steps.every((step) => step.refused.length === 0));
  const repair = async () => {
    if (isElsewhere) return openTarget(site, path);
    if (edit) useDesign.getState().change(edit.change);
    else if (request) {
      const done = await apply.call({ ...request, digest: compared.answer?.digest });
      setAttempts(attempts + 1);
      if (done?.outcome !== 'applied') return setReport(done ?? null);
    }
    announce(`Changed ${kind} ${name} in ${target.label}`);
    onRepaired();
    onClose();
  };
  const error = apply.error ?? part.error ?? (isHere ? compared.error : null);
  const loses = steps?.some((step) => step.loses.length > 0 || step.irreversible !== null) === true;
  return (
    <Dialog
      onClose={onClose}
      title={`Repair ${kind} ${name}`}
      icon="fix"
      size="lg"
      footer={
        <Button
          size="lg"
          variant={loses ? 'danger' : 'primary'}
          busy={apply.isBusy}
          isDisabled={!canDo}
          onPress={() => void repair()}
        >
          {isElsewhere ? `Go to ${target.label}` : isHere ? `Change ${target.label}` : 'Change the design'}
        </Button>
      }
    >
      <div className="stack">
        <Select
          label="What to change"
          options={repairs.map((repairOption, at) => ({
            id: String(at),
            label: `Make “${sides[repairOption.to]?.label ?? ''}” like “${sides[repairOption.from]?.label ?? ''}”`,
          }))}
          value={String(chosen)}
          onChange={(at) => setChosen(Number(at))}
        />
        {presence[from] === 'missing' ? (
          <p>{`This removes ${kind} ${name} from “${target.label}”.`}</p>
        ) : presence[to] === 'missing' ? (
          <p>{`This adds ${kind} ${name} to “${target.label}”.`}</p>
        ) : (
          <Facts
            rows={fields.map(({ field, values }) => [
              field,
              `${valueText(field, values[to])} → ${valueText(field, values[from])}`,
            ])}
          />
        )}
        {steps && steps.length > 0 && (
          <ol aria-label="Steps">
            {steps.map((step) => (
              <StepRow key={step.id} step={step} />
            ))}
          </ol>
        )}
        {steps && <IrreversibleNote steps={steps} />}
        {steps?.length === 0 && (
          <Note kind="late">An apply cannot make this change. Make it on the screen of the {kind}.</Note>
        )}
        {edit?.isCommon && <Note kind="plain">This changes what all environments of the design have in common.</Note>}
        {isElsewhere && (
          <Note kind="plain">
            Jetlab changes only the cluster that the window shows. There you see the steps before anything changes.
          </Note>
        )}
        {error && <ErrorNote error={error} />}
        {report && <ApplyReportView report={report} onClose={() => setReport(null)} />}
      </div>
    </Dialog>
  );
}

/**
 * Returns the possible fixes for a row of the comparison. Each is a pair of column indexes: copy `from` one column `to`
 * another. Fixes that delete nothing come first, and among those the ones that change this window's cluster.
 */
function repairsOf({ presence, fields }: EnvironmentRow, sides: readonly Side[]): { from: number; to: number }[] {
  const known = [...sides.keys()].filter((at) => presence[at] !== 'unknown');
  const differ = (a: number, b: number): boolean =>
    presence[a] !== presence[b] || fields.some(({ values }) => !isSameValue(values[a], values[b]));
  const rank = ({ from, to }: { from: number; to: number }): number =>
    (presence[from] === 'missing' ? 2 : 0) + (sides[to]?.site === currentTarget() ? 0 : 1);
  return known
    .flatMap((from) => known.filter((to) => differ(from, to)).map((to) => ({ from, to })))
    .toSorted((a, b) => rank(a) - rank(b));
}
