import { useRef, type ReactElement, type ReactNode } from 'react';
import { Dialog as AriaDialog, DialogTrigger } from 'react-aria-components/Dialog';
import { Popover as AriaPopover } from 'react-aria-components/Popover';
import { cx } from './cx.ts';
import styles from './Popover.module.css';
import { useDialogKeys } from './use-dialog-keys.ts';

interface PopoverProps {
  label: string;
  /** The button that opens the popover. */
  trigger: ReactElement;
  children: ReactNode | ((close: () => void) => ReactNode);
  placement?: 'bottom start' | 'bottom end' | 'top end' | 'top start';
  isOpen?: boolean;
  onOpenChange?: (isOpen: boolean) => void;
  className?: string | undefined;
}

/**
 * A small panel that opens next to its button and takes the focus. Esc or a click outside closes it and restores the
 * focus.
 */
export function Popover({
  label,
  trigger,
  children,
  placement = 'bottom start',
  isOpen,
  onOpenChange,
  className,
}: PopoverProps) {
  return (
    <DialogTrigger {...(isOpen === undefined ? {} : { isOpen })} {...(onOpenChange ? { onOpenChange } : {})}>
      {trigger}
      <AriaPopover className={cx(styles.popover)} offset={4} placement={placement}>
        <Content label={label} className={className}>
          {children}
        </Content>
      </AriaPopover>
    </DialogTrigger>
  );
}

/** The popover's content. It is a separate component, so that its hooks run only while the popover is open. */
function Content({ label, className, children }: Pick<PopoverProps, 'label' | 'className' | 'children'>) {
  const dialog = useRef<HTMLElement>(null);
  useDialogKeys(dialog, false);
  return (
    <AriaDialog ref={dialog} aria-label={label} className={cx(styles.body, 'scales', className)}>
      {({ close }) => (typeof children === 'function' ? children(close) : children)}
    </AriaDialog>
  );
}
