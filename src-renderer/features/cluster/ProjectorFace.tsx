import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import type { ProjectorLabel } from './projector-view.ts';
import styles from './Room.module.css';

/**
 * A node's card in projector mode. It shows only the node's name and one word for its state or role. The leader's card
 * has inverted colours, so that it stands out.
 */
export function ProjectorFace({ name, word, isLeader }: { name: string; word: ProjectorLabel; isLeader: boolean }) {
  return (
    <div className={cx(styles.face, isLeader && styles.leader)}>
      <b>{name}</b>
      <span className={cx(!isLeader && `text-${word.tone}`)}>
        <Icon name={word.icon} size={20} />
        {word.word}
      </span>
    </div>
  );
}
