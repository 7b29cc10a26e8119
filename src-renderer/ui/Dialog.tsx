import { useRef, useState, type ReactNode } from 'react';
import { Dialog as AriaDialog } from 'react-aria-components/Dialog';
import { Heading } from 'react-aria-components/Heading';
import { Modal, ModalOverlay } from 'react-aria-components/Modal';
import { Button } from './Button.tsx';
import { cx } from './cx.ts';
import styles from './Dialog.module.css';
import { Icon, type IconName } from './Icon.tsx';
import { useFocusBack } from './screen-focus.ts';
import { useUnsaved } from './unsaved.ts';
import { useDialogKeys } from './use-dialog-keys.ts';

interface DialogProps {
  isOpen?: boolean;
  onClose: () => void;
  title: string;
  icon?: IconName;
  /** Use `down` for destructive dialogs. */
  tone?: 'plain' | 'down';
  /** 440, 640 or 1,040 px wide. */
  size?: 'md' | 'lg' | 'xl';
  /** Use `alertdialog` if the dialog's action loses data. */
  role?: 'dialog' | 'alertdialog';
  children: ReactNode;
  /**
   * The label of the footer's first button, which closes the dialog; "Cancel" by default. Pass `null` if `footer` has
   * its own close button.
   */
  leave?: string | null;
  /** Buttons, the main one last. */
  footer?: ReactNode;
}

/**
 * A modal dialog. The focus moves to its first field, and returns to the previous control on close. Enter in a field
 * presses the footer's last button, unless the dialog is destructive. Esc or a click outside closes it.
 */
export function Dialog({
  isOpen = true,
  onClose,
  title,
  icon,
  tone = 'plain',
  size = 'md',
  role = 'dialog',
  children,
  leave,
  footer,
}: DialogProps) {
  return (
    <ModalOverlay
      isOpen={isOpen}
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
      isDismissable
      className={cx(styles.scrim)}
    >
      <Modal data-modal="" className={cx(styles.modal, styles[size], 'scales')}>
        <Content title={title} role={role} submits={tone !== 'down' && role !== 'alertdialog'}>
          <header className={cx(styles.head, tone === 'down' && styles.down)}>
            {icon && <Icon name={icon} size={16} />}
            <Heading slot="title" className="fs-15 fw-semi">
              {title}
            </Heading>
          </header>
          <div className={cx(styles.body)}>{children}</div>
          {(footer || leave) && (
            <footer className={cx(styles.foot)}>
              {leave !== null && (
                <Button size="lg" data-leave onPress={onClose}>
                  {leave ?? 'Cancel'}
                </Button>
              )}
              {footer}
            </footer>
          )}
        </Content>
      </Modal>
    </ModalOverlay>
  );
}

interface ContentProps {
  title: string;
  role: 'dialog' | 'alertdialog';
  submits: boolean;
  children: ReactNode;
}

/** The dialog's content. It is a separate component, so that its hooks run only while the dialog is open. */
function Content({ title, role, submits, children }: ContentProps) {
  const dialog = useRef<HTMLElement>(null);
  const keys = useDialogKeys(dialog, submits);
  useFocusBack(dialog);
  const [hasInput, setHasInput] = useState(false);
  useUnsaved(hasInput && { name: `Your input in “${title}”`, isInDialog: true });
  // Records that the user has entered something. It is also called on paste, because a code editor fires no input event
  // for a paste.
  const noteInput = (): void => setHasInput(true);
  return (
    <AriaDialog ref={dialog} role={role} className={cx(styles.dialog)}>
      <div role="presentation" className={styles.content} onInput={noteInput} onPaste={noteInput} {...keys}>
        {children}
      </div>
    </AriaDialog>
  );
}
