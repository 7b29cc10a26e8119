import { Button as AriaButton, type ButtonProps as AriaButtonProps } from 'react-aria-components/Button';
import styles from './Button.module.css';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import { Tooltip } from './Tooltip.tsx';
import { useKeptFocus } from './use-kept-focus.ts';

interface IconButtonProps extends Omit<AriaButtonProps, 'children' | 'className' | 'style' | 'aria-label'> {
  icon: IconName;
  /** The name of the button; shown as its tooltip. */
  label: string;
  /** Keys shown in the tooltip, such as `Ctrl J`. */
  keys?: string | undefined;
  variant?: 'outline' | 'quiet';
  size?: 'sm' | 'md' | 'lg';
  iconSize?: 12 | 14 | 16;
  className?: string | undefined;
}

/** A square button with an icon. Its `label` is both the tooltip and the accessible name. */
export function IconButton({
  icon,
  label,
  keys,
  variant = 'quiet',
  size = 'md',
  iconSize = size === 'sm' ? 12 : 14,
  className,
  ...rest
}: IconButtonProps) {
  const { isOff, props } = useKeptFocus(rest);
  const sized = size !== 'md' && styles[size];
  return (
    <Tooltip content={label} keys={keys}>
      <AriaButton
        {...rest}
        {...props}
        aria-label={label}
        className={cx(styles.button, styles[variant], styles.square, sized, isOff && styles.off, className)}
      >
        <Icon name={icon} size={iconSize} />
      </AriaButton>
    </Tooltip>
  );
}
