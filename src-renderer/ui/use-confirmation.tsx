import { useState, type ComponentProps } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { ConfirmDialog } from './ConfirmDialog.tsx';

type Question = Pick<ComponentProps<typeof ConfirmDialog>, 'title' | 'word' | 'confirmLabel' | 'children'>;

/**
 * Lets an async action stop and ask the user for confirmation in a `ConfirmDialog`. The action remains responsible for
 * showing its progress and errors. Render the returned `dialog`. `confirm` opens it, and resolves with whether the user
 * has agreed.
 */
export function useConfirmation() {
  const [open, setOpen] = useState<{ question: Question; resolve: (isConfirmed: boolean) => void } | null>(null);
  const answer = (isConfirmed: boolean): void => {
    open?.resolve(isConfirmed);
    setOpen(null);
  };
  return {
    confirm: (question: Question) => new Promise<boolean>((resolve) => setOpen({ question, resolve })),
    dialog: open && (
      <ConfirmDialog
        {...open.question}
        icon="warn"
        onConfirm={async () => answer(true)}
        explain={(thrown) => toErrorData(thrown, open.question.title)}
        onClose={() => answer(false)}
      />
    ),
  };
}
