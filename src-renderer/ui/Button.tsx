import type { ReactNode } from 'react';
import { Button as AriaButton, type ButtonProps as AriaButtonProps } from 'react-aria-components/Button';
import styles from './Button.module.css';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import { useKeptFocus } from './use-kept-focus.ts';

export interface ButtonProps extends Omit<AriaButtonProps, 'children' | 'className' | 'style'> {
  children: ReactNode;
  variant?: 'outline' | 'primary' | 'quiet' | 'danger';
  /** 24, 28 or 32 px high. */
  size?: 'sm' | 'md' | 'lg';
  icon?: IconName;
  /** An icon after the label, such as the chevron of a menu. */
  trailing?: IconName;
  /** Set it while waiting for a response. The button then shows a waiting icon beside its label and ignores presses. */
  busy?: boolean;
  className?: string | undefined;
}

/** A button whose label is a verb. Use at most one `primary` button per screen. */
export function Button({
  children,
  variant = 'outline',
  size = 'md',
  icon,
  trailing,
  busy = false,
  className,
  ...rest
}: ButtonProps) {
  const shown = busy ? 'waiting-arc' : icon;
  const { isOff, props } = useKeptFocus({ ...rest, isPending: busy });
  return (
    <AriaButton
      {...rest}
      {...props}
      className={cx(styles.button, styles[variant], size !== 'md' && styles[size], isOff && styles.off, className)}
    >
      {shown && <Icon name={shown} size={size === 'sm' ? 12 : 14} />}
      {children}
      {trailing && <Icon name={trailing} size={12} />}
    </AriaButton>
  );
}
