import type { ReactNode } from 'react';
import styles from './Chip.module.css';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';

export type ChipKind =
  | 'outline'
  | 'plain'
  | 'leader'
  | 'follower'
  | 'ok'
  | 'late'
  | 'down'
  | 'cut'
  | 'fault'
  | 'critical'
  | 'tolerant';

const iconOfKind: Partial<Record<ChipKind, IconName>> = {
  leader: 'leader',
  follower: 'follower',
  ok: 'check',
  late: 'catching-up',
  down: 'down',
  cut: 'cut',
  fault: 'bolt',
  critical: 'critical',
  tolerant: 'tolerant',
  plain: 'info',
};

interface ChipProps {
  kind?: ChipKind;
  /** An icon to use instead of the default icon of `kind`; `null` for no icon. */
  icon?: IconName | null | undefined;
  title?: string;
  className?: string | undefined;
  children: ReactNode;
}

/** A small label with an icon. Its meaning must be clear from the icon and the text, never from the colour alone. */
export function Chip({ kind = 'outline', icon, title, className, children }: ChipProps) {
  const shown = icon === undefined ? iconOfKind[kind] : icon;
  return (
    <span className={cx(styles.chip, styles[kind], !shown && styles.bare, className)} title={title}>
      {shown && <Icon name={shown} size={12} />}
      {children}
    </span>
  );
}
