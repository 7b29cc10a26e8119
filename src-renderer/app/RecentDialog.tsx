import { useEffect, useState } from 'react';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import type { Recent } from '#renderer/features/feature.ts';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { useHost } from '#renderer/host/index.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { PlaceList } from '#renderer/ui/PlaceList.tsx';

/** The other projects of this computer, and the files that this lab has opened in place. */
export function RecentDialog({ onClose }: { onClose: () => void }) {
  const host = useHost();
  const [all, setAll] = useState<Recent[] | null>(null);
  useEffect(() => {
    const lists = Promise.all(OPTIONAL_FEATURES.toReversed().map(async ({ recent }) => recent?.(host) ?? []));
    void callOrToast(
      'window.recent',
      lists.then((found) => setAll(found.flat())),
    );
  }, [host]);
  const open = async (place: Recent) => {
    onClose();
    await place.open();
  };
  return (
    <Dialog onClose={onClose} title="Open recent" icon="clock" size="lg" leave="Close">
      {all && (
        <PlaceList
          label="Folders and files"
          empty="You have not opened a folder or a file yet."
          autoFocus
          places={all.map((place) => ({ ...place, open: () => void callOrToast('window.recent', open(place)) }))}
        />
      )}
    </Dialog>
  );
}
