import { cx } from './cx.ts';
import { Icon } from './Icon.tsx';
import styles from './Plate.module.css';

export type PlateRole = 'leader' | 'follower' | 'catching-up' | 'down';

interface PlateProps {
  /** The node's name, such as n1. */
  name: string;
  /** The node's Raft role. Omit it where the node is not shown as a member of a Raft group. */
  role?: PlateRole | undefined;
  /** 18, 26 or 30 px high. */
  size?: 'sm' | 'md' | 'lg';
  /** Shows the role's icon before the name. Use it where no legend is in view. */
  withIcon?: boolean;
  className?: string | undefined;
}

const words: Record<PlateRole, string> = {
  leader: 'leader',
  follower: 'follower',
  'catching-up': 'catching up',
  down: 'down',
};

/** A badge with a node's name. Filled: leader. Outlined: follower. Dashed red: down. */
export function Plate({ name, role, size = 'md', withIcon = false, className }: PlateProps) {
  return (
    <span
      className={cx(styles.plate, role && styles[role], size !== 'md' && styles[size], className)}
      title={role && words[role]}
    >
      {withIcon && role && <Icon name={role} size={12} />}
      {name}
      {role && <span className="visually-hidden">, {words[role]}</span>}
    </span>
  );
}
