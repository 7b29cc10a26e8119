import { cx } from './cx.ts';
import { iconShapes, type IconName } from './icon-shapes.tsx';
import styles from './Icon.module.css';

export type { IconName };

interface IconProps {
  name: IconName;
  size?: 12 | 14 | 16 | 20;
  /**
   * The accessible name, needed if the icon has no text next to it. An icon without a label is treated as decorative.
   */
  label?: string;
  className?: string | undefined;
}

/** Draws an icon from `iconShapes` in the current text colour, with a 1.5 px stroke at every size. */
export function Icon({ name, size = 16, label, className }: IconProps) {
  return (
    <svg
      viewBox="0 0 16 16"
      width={size}
      height={size}
      className={cx(styles.icon, name === 'waiting-arc' && styles.turning, className)}
      {...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': true })}
      focusable="false"
    >
      {iconShapes[name]}
    </svg>
  );
}
