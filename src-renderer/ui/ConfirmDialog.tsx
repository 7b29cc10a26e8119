import { useState, type ReactNode } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { Button } from './Button.tsx';
import { Dialog } from './Dialog.tsx';
import { ErrorNote } from './ErrorNote.tsx';
import { Field } from './Field.tsx';
import type { IconName } from './Icon.tsx';
import { Input } from './Input.tsx';
import { onTarget } from './target-path.ts';

interface ConfirmDialogProps {
  title: string;
  icon?: IconName;
  /** The dialog's text, which says what the action deletes and what it keeps. */
  children: ReactNode;
  size?: 'md' | 'lg';
  /**
   * The name or word that the user must type to confirm. Pass `null` if no data will be lost; then no typing is needed.
   */
  word: string | null;
  /** The label of the confirm button: a verb with its object, such as "Wipe n1". */
  confirmLabel: string;
  /**
   * A suffix for the confirm button's label that says where the action takes effect: " on shop". By default it names
   * this window's target, and is empty for the lab.
   */
  where?: string;
  /** Runs the action, and is passed the typed word. If it rejects, the dialog stays open and shows the error. */
  onConfirm: (typed: string) => Promise<unknown>;
  /** Converts a rejection of `onConfirm` to the error data to show. */
  explain: (thrown: unknown) => ErrorData;
  /**
   * Whether the confirm button can be enabled. Pass `false`, for example, while still counting the data that will be
   * lost.
   */
  isReady?: boolean;
  onClose: () => void;
}

/** Confirms a destructive action: says what is lost and asks the user to type a word. Enter does not confirm. */
export function ConfirmDialog({
  title,
  icon = 'trash',
  size = 'md',
  children,
  word,
  confirmLabel,
  where = onTarget(),
  onConfirm,
  explain,
  isReady = true,
  onClose,
}: ConfirmDialogProps) {
  const [typed, setTyped] = useState('');
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<ErrorData | null>(null);
  const confirm = async () => {
    setBusy(true);
    setError(null);
    try {
      await onConfirm(typed);
      onClose();
    } catch (thrown) {
      setError(explain(thrown));
      setBusy(false);
    }
  };
  return (
    <Dialog
      onClose={onClose}
      title={title}
      icon={icon}
      size={size}
      tone="down"
      role="alertdialog"
      footer={
        <Button
          size="lg"
          variant="danger"
          icon={icon}
          busy={isBusy}
          isDisabled={(word !== null && typed !== word) || !isReady}
          onPress={() => void confirm()}
        >
          {confirmLabel}
          {where}
        </Button>
      }
    >
      {children}
      {word !== null && (
        <Field
          label={
            <>
              Type <span className="mono">{word}</span> to confirm
            </>
          }
        >
          {(ids) => <Input {...ids} size="lg" mono value={typed} onChange={setTyped} autoFocus />}
        </Field>
      )}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
