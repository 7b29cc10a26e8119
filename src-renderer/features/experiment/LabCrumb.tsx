import { navigate } from '#renderer/state/route.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { LIST_PATH } from './lab-path.ts';

/** The breadcrumb before a screen's title, which links back to the list of experiments. */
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
