import { useState } from 'react';
import type { SearchHit } from '#features/message/model/message.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { kvPath, streamOrBucketPath, streamPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';
import styles from '../messages.module.css';
import { SearchProgress } from './SearchProgress.tsx';
import { SearchResults } from './SearchResults.tsx';

interface Search {
  id: string;
  text: string;
  /** The match that the user has looked at last. */
  shown?: SearchHit;
}

/** Shows the progress and the matches of a search of all streams and buckets. Closing the dialog stops the search. */
export function openSearchAll(search: Search): void {
  openDialog((close) => <SearchAllDialog {...search} onClose={close} />);
}

function SearchAllDialog({ id, text, shown, onClose }: Search & { onClose: () => void }) {
  const host = useHost();
  const state = useTopic('message.search', { id });
  const [selected, setSelected] = useState(shown ?? null);
  const close = (): void => {
    // The host also stops a search that nobody watches, only later.
    host.call('message.stopSearch', { id }).catch(() => null);
    onClose();
  };
  const show = (hit: SearchHit): void => {
    close();
    navigate(pathOf(hit));
    if (!state || (state.found === 1 && state.at === 'done')) return;
    const action = { label: 'Show all', run: () => openSearchAll({ id, text, shown: hit }) };
    toast({ tone: 'plain', icon: 'search', title: `${counted(state.found, 'message')} found with “${text}”`, action });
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
