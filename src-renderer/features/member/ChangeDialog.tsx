import { useState, type ReactNode } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatChange } from '#broker/cluster/member/model/format.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import { useAnswer, useHost, useTopic, useTopicPart } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { CHANGE_ICONS } from './change-icons.ts';
import { PlanPreview, type SpareActions } from './PlanPreview.tsx';
import { startChange } from './start-change.ts';

interface ChangeDialogProps {
  change: MemberChange;
  /** The dialog's title. By default it is the description of the change. */
  title?: string;
  /** The form fields with which the user specifies the change, such as where a replica moves. */
  children?: ReactNode;
  spareActions: SpareActions;
  onClose: () => void;
}

const explain = (thrown: unknown): ErrorData => toErrorData(thrown, 'member.change');

/**
 * The dialog that previews a change of the cluster's members, and starts it. If the change deletes a node or may lose
 * data, the user must confirm it in the same way as wiping a node.
 */
export function ChangeDialog({
  change,
  title = formatChange(change),
  children,
  spareActions,
  onClose,
}: ChangeDialogProps) {
  const host = useHost();
  // Stay subscribed to this topic, so that `startChange` knows the previous operation at once and can distinguish the
  // new operation from it.
  useTopic('member.operation', null);
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<ErrorData | null>(null);
  const [refusals, setRefusals] = useState(0);
  // The plan depends on which nodes are up and on the meta leader, so it is requested again when these change.
  const nodes = useTopicPart('lab.snapshot', null, (lab) =>
    [lab?.meta.leader, ...(lab?.nodes ?? []).map(({ name, state }) => `${name} ${state.at}`)].join(),
  );
  const { answer: plan, error, isCurrent } = useAnswer('member.preview', { change }, { again: `${nodes} ${refusals}` });
  const isReady = isCurrent && plan !== null && plan.refusal === null && plan.steps.length > 0;
  const confirm = plan?.confirm ?? null;
  const begin = async (): Promise<void> => {
    if (plan === null) return;
    await startChange(host, plan).catch((thrown: unknown) => {
      // Reload the preview, because an outdated preview is one reason why the host refuses a change.
      setRefusals((count) => count + 1);
      throw thrown;
    });
  };
  const frame = { title, icon: CHANGE_ICONS[change.kind], size: 'lg', onClose } as const;
  const body = (
    <>
      {children}
      {error && <ErrorNote error={error} />}
      {!plan && !error && <Skeleton width="70%" />}
      {plan &&
        (plan.refusal ? (
          <ErrorNote error={plan.refusal} />
        ) : (
          <PlanPreview plan={plan} spareActions={spareActions} onLeave={onClose} />
        ))}
    </>
  );
  if (confirm !== null || change.kind === 'remove' || change.kind === 'replace') {
    return (
      <ConfirmDialog
        {...frame}
        word={confirm}
        confirmLabel={formatChange(change)}
        isReady={isReady}
        onConfirm={begin}
        explain={explain}
      >
        {body}
      </ConfirmDialog>
    );
  }
  const start = () => {
    setBusy(true);
    begin().then(onClose, (thrown: unknown) => {
      setFailure(explain(thrown));
      setBusy(false);
    });
  };
  return (
    <Dialog
      {...frame}
      footer={
        <Button size="lg" variant="primary" busy={isBusy} isDisabled={!isReady} onPress={start}>
          {change.kind === 'add' && plan?.newNode ? `Add ${plan.newNode}` : formatChange(change)}
        </Button>
      }
    >
      {body}
      {failure && <ErrorNote error={failure} />}
    </Dialog>
  );
}
