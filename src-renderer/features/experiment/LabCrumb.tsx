import { navigate } from '#renderer/state/route.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { LIST_PATH } from './lab-path.ts';

/** A link back to the list, before a title. */
export function LabCrumb() {
  return (
    <>
      <a
        href={LIST_PATH}
        onClick={(event) => {
          event.preventDefault();
          navigate(LIST_PATH);
        }}
      >
        Learn
      </a>
      <Icon name="chevron-right" size={12} />
    </>
  );
}
