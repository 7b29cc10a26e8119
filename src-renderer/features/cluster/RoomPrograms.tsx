import { useTopic } from '../../host/index.ts';
import { Icon } from '../../ui/Icon.tsx';
import { SafeText } from '../../ui/SafeText.tsx';
import styles from './Room.module.css';

const MOST_SHOWN = 4;

/** For a class, in place of the table of programs: the names of those that are connected. Captions tell what trips them. */
export function RoomPrograms() {
  const programs = (useTopic('program.list', null) ?? []).filter(({ nodes }) => nodes.length > 0);
  if (programs.length === 0) return null;
  return (
    <ul className={styles.programs} aria-label="Programs">
      {programs.slice(-MOST_SHOWN).map(({ name }) => (
        <li key={name} className="line">
          <Icon name="plug" size={20} />
          <SafeText text={name} />
        </li>
      ))}
    </ul>
  );
}
