import { ListBox, ListBoxItem } from 'react-aria-components/ListBox';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import list from './List.module.css';
import styles from './PlaceList.module.css';
import { SafeText } from './SafeText.tsx';

interface PlaceListProps {
  label: string;
  places: readonly { icon: IconName; name: string; path?: string; open: () => void }[];
  empty: string;
  autoFocus?: boolean;
}

/** Folders and files. A click or Enter opens one. */
export function PlaceList({ label, places, empty, autoFocus = false }: PlaceListProps) {
  return (
    <ListBox
      aria-label={label}
      className={cx(styles.places)}
      autoFocus={autoFocus && 'first'}
      renderEmptyState={() => <p className="padded text-3">{empty}</p>}
    >
      {places.map(({ icon, name, path, open }) => (
        <ListBoxItem key={path ?? name} id={path ?? name} textValue={name} className={cx(list.item)} onAction={open}>
          <Icon name={icon} size={14} />
          <SafeText text={name} />
          {path && <SafeText text={path} className={cx(list.detail, 'ellipsis')} />}
        </ListBoxItem>
      ))}
    </ListBox>
  );
}
