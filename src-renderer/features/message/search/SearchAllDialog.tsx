import { useState } from 'react';
import type { SearchHit } from '#features/message/model/message.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { kvPath, streamOrBucketPath, streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import styles from '../messages.module.css';
import { SearchProgress } from './SearchProgress.tsx';
import { SearchResults } from './SearchResults.tsx';

/** The progress and the matches of a search of all streams and buckets. Closing it stops the search. */
export function SearchAllDialog({ id, text, onClose }: { id: string; text: string; onClose: () => void }) {
  const host = useHost();
  const state = useTopic('message.search', { id });
  const [selected, setSelected] = useState<SearchHit | null>(null);
  const close = (): void => {
    // The host also stops a search that nobody watches, only later.
    host.call('message.stopSearch', { id }).catch(() => null);
    onClose();
  };
  const show = (hit: SearchHit): void => {
    close();
    navigate(pathOf(hit));
  };
  return (
    <Dialog title={`“${text}” in all streams and buckets`} icon="search" size="xl" leave="Close" onClose={close}>
      <div className={styles.everywhere}>
        {state && <SearchProgress state={state} />}
        {state && <SearchResults state={state} selected={selected} onSelect={setSelected} onShow={show} />}
      </div>
    </Dialog>
  );
}

function pathOf({ stream, seq, subject }: SearchHit): string {
  const bucket = /^KV_(.+)$/.exec(stream)?.[1];
  const keyPrefix = `$KV.${bucket}.`;
  if (bucket !== undefined && subject.startsWith(keyPrefix)) return kvPath(bucket, subject.slice(keyPrefix.length));
  return subject.startsWith('$O.') ? streamOrBucketPath(stream) : `${streamPath(stream, 'messages')}/${seq}`;
}
