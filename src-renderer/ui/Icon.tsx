import { cx } from './cx.ts';
import styles from './Icon.module.css';
import { ICONS, type IconName } from './icons.tsx';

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

/** Draws an icon in the current text colour, with a 1.5 px stroke at every size. */
export function Icon({ name, size = 16, label, className }: IconProps) {
  const Shape = ICONS[name];
  return (
    <Shape
      width={size}
      height={size}
      className={cx(styles.icon, name === 'waiting-arc' && styles.turning, className)}
      {...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': true })}
      focusable="false"
    />
  );
}
