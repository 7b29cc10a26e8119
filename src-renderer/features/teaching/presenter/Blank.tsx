import { usePresenter } from '#renderer/state/presenter.ts';
import styles from './Presenter.module.css';

/**
 * Covers the screen while the presenter has blanked it, as in a slide show. If `says` is set, the cover names the key
 * that shows the screen again.
 */
export function Blank({ says }: { says: boolean }) {
  const isBlank = usePresenter((state) => state.blank);
  if (!isBlank) return null;
  return (
    <div className={styles.blank} role="status">
      {says ? 'The stage is blank. Press B to show it again.' : <span className="visually-hidden">Blank</span>}
    </div>
  );
}
