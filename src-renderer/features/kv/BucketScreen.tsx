import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { kvPath, streamPath } from '#renderer/state/paths.ts';
import { navigate, redirect } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { Plate } from '#renderer/ui/Plate.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { StatStrip } from '#renderer/ui/StatStrip.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import { BucketMenu } from './bucket/BucketMenu.tsx';
import styles from './BucketScreen.module.css';
import { JobList } from './bulk/JobList.tsx';
import { openCopy, openRemoveKeys } from './bulk/open-bulk.tsx';
import { EntryPane } from './entry/EntryPane.tsx';
import { HistoryPane } from './entry/HistoryPane.tsx';
import { openNewKey } from './entry/NewKeyDialog.tsx';
import { useEntry } from './entry/use-entry.ts';
import { useHistory } from './entry/use-history.ts';
import { useKeyActions } from './entry/use-key-actions.ts';
import { WatchPane } from './entry/WatchPane.tsx';
import { describeReplica, formatTtl } from './format.ts';
import { chosenOf } from './keys/chosen-of.ts';
import type { KeyStore } from './keys/key-store.ts';
import { branchPath, KeyPane } from './keys/KeyPane.tsx';
import { useKeySelection } from './keys/use-key-selection.ts';
import { useKeys } from './keys/use-keys.ts';
import { useKvView } from './kv-view.ts';

/** The id of the "All buckets" option in the bucket chooser. No bucket can have this name. */
const ALL_BUCKETS = '*';

interface BucketScreenProps {
  bucket: string;
  selected: string | null;
}

/** One bucket: keys on the left, the selected value in the middle, history and changes on the right. */
export function BucketScreen({ bucket, selected }: BucketScreenProps) {
  const buckets = useTopic('kv.buckets', null);
  const groups = useTopic('raft.groups', null);
  const summary = buckets?.find((candidate) => candidate.config.bucket === bucket);
  const { delimiter, showsGone } = useKvView();
  const [pattern, setPattern] = useState('>');
  const [current, setCurrent] = useState<string | null>(selected === null ? null : `k:${selected}`);
  const [scope, setScope] = useState('>');
  const store = useKeys(bucket, pattern);
  const selection = useKeySelection();
  useEffect(() => store.setDelimiter(delimiter), [store, delimiter]);
  useEffect(() => store.showGone(showsGone), [store, showsGone]);
  useReveal(store, selected);
  const screen = useRef<HTMLDivElement>(null);
  useFocusStays(screen);

  const open = (key: string) => {
    setCurrent(`k:${key}`);
    (selected === null ? navigate : redirect)(kvPath(bucket, key));
  };
  const group = groups?.find((group) => group.id === `stream/KV_${bucket}`);
  const upToDate = group?.members.filter(({ role }) => role === 'leader' || role === 'follower').length ?? null;
  const isMissing = buckets !== undefined && summary === undefined && store.state.at === 'failed';
  const chosen = () => chosenOf(store, selection.ids, delimiter);

  return (
    <div ref={screen} className={styles.screen}>
      <ScreenBar
        title="KV"
        actions={
          <>
            <WatchSwitch store={store} />
            <BarDivider />
            <Button
              icon="plus"
              isDisabled={summary?.config.mirror !== null}
              onPress={() => openNewKey({ bucket, prefix: prefixOf(current, selected, delimiter), onMade: open })}
            >
              Key
            </Button>
            <BucketMenu bucket={bucket} summary={summary} selected={selected} />
          </>
        }
      >
        <BarDivider />
        <Select
          label="Bucket"
          icon="kv"
          mono
          options={[
            ...(summary ? [] : [{ id: bucket, label: bucket }]),
            ...(buckets ?? []).map((bucket) => ({ id: bucket.config.bucket, label: bucket.config.bucket })),
            { id: ALL_BUCKETS, label: 'All buckets' },
          ]}
          value={bucket}
          onChange={(next) => navigate(next === ALL_BUCKETS ? '/kv' : kvPath(next))}
          className={styles.switcher}
        />
        <span className={styles.plates}>
          {group?.members.map(({ node, role }) => (
            <Plate
              key={node}
              name={node}
              role={
                role === 'leader'
                  ? 'leader'
                  : role === 'offline'
                    ? 'down'
                    : role === 'catching-up'
                      ? 'catching-up'
                      : 'follower'
              }
              size="sm"
              withIcon
            />
          ))}
        </span>
      </ScreenBar>
      {summary && (
        <StatStrip
          label={`Figures of ${bucket}`}
          items={[
            [
              'Keys',
              store.state.at === 'listed' && pattern === '>'
                ? count(store.tree.root.live)
                : `up to ${count(summary.subjects ?? summary.messages)}`,
            ],
            ['Revision', count(summary.lastRevision)],
            ['History', `${count(summary.config.history)} per key`],
            ['TTL', formatTtl(summary.config.ttl)],
            ['Stored', bytes(summary.bytes)],
            ['Replicas', describeReplica(summary, upToDate)],
            summary.config.mirror !== null && ['Mirror', summary.config.mirror],
            [
              'Stream',
              <PathLink key="stream" to={streamPath(summary.stream, 'overview')}>
                {summary.stream}
              </PathLink>,
            ],
          ]}
        />
      )}
      <JobList bucket={bucket} />
      {isMissing ? (
        <div className="alone grow">
          <EmptyState
            icon="kv"
            title={`Bucket ${bucket} does not exist`}
            actions={<Button onPress={() => navigate('/kv')}>Show all buckets</Button>}
          >
            Somebody deleted it, or nobody has created it yet.
          </EmptyState>
        </div>
      ) : (
        <div className="fill-row">
          <KeyPane
            store={store}
            bucket={bucket}
            pattern={pattern}
            onPattern={setPattern}
            selected={selected}
            onOpen={open}
            current={current}
            onCurrent={setCurrent}
            selection={selection}
            onRemove={() => openRemoveKeys({ bucket, chosen: chosen(), onDone: selection.clear })}
            onCopy={() => openCopy({ from: bucket, chosen: chosen() })}
          />
          {selected === null ? (
            <NoKey
              store={store}
              onNew={() => openNewKey({ bucket, prefix: '', onMade: open })}
              canPut={summary?.config.mirror === null}
            />
          ) : (
            <KeyPanes
              key={`${selected} ${summary?.created}`}
              bucket={bucket}
              selected={selected}
              store={store}
              summary={summary}
              watch={
                <WatchPane
                  store={store}
                  pattern={pattern}
                  selected={selected}
                  scope={scope}
                  onScope={setScope}
                  onOpen={open}
                />
              }
            />
          )}
          {selected === null && (
            <aside className={styles.side} aria-label="Changes" data-region="inspector">
              <WatchPane
                store={store}
                pattern={pattern}
                selected={null}
                scope={scope}
                onScope={setScope}
                onOpen={open}
              />
            </aside>
          )}
        </div>
      )}
    </div>
  );
}

/** The value of one key with its history. */
function KeyPanes({
  bucket,
  selected,
  store,
  summary,
  watch,
}: {
  bucket: string;
  selected: string;
  store: KeyStore;
  summary: Parameters<typeof EntryPane>[0]['summary'];
  watch: React.ReactNode;
}) {
  const { readsFrom } = useKvView();
  const isInspectorOpen = useView((view) => view.isInspectorOpen);
  const id = store.table.idOf(selected);
  // A key that has expired, or was purged with its stream, keeps its last revision in the table.
  const newest = id < 0 || ['expired', 'gone'].includes(store.table.stateOf(id)) ? 0 : store.table.revisionOf(id);
  const entry = useEntry({ bucket, key: selected, from: readsFrom, newest });
  const history = useHistory({
    bucket,
    key: selected,
    from: readsFrom,
    newest: Math.max(newest, entry.base?.entry?.revision ?? 0),
  });
  const [compareWith, setCompareWith] = useState<number | null>(null);
  const keyActions = useKeyActions({ bucket, key: selected, entry, history });
  return (
    <>
      <EntryPane
        summary={summary}
        bucket={bucket}
        keyName={selected}
        entry={entry}
        compareWith={compareWith}
        onCompare={setCompareWith}
        revisions={history.revisions?.map(({ revision }) => revision) ?? []}
      />
      {isInspectorOpen && (
        <aside className={styles.side} aria-label={`History of ${selected}, changes`} data-region="inspector">
          <HistoryPane
            summary={summary}
            keyName={selected}
            revisions={history.revisions}
            error={history.error}
            isWhole={history.isWhole}
            compareWith={compareWith}
            onCompare={setCompareWith}
            isBusy={keyActions.isBusy}
            onRestore={keyActions.restore}
            onDelete={keyActions.remove}
            onPurge={keyActions.purge}
          />
          {watch}
        </aside>
      )}
    </>
  );
}

function WatchSwitch({ store }: { store: KeyStore }) {
  const now = useNow(500);
  const since = store.lastChangeAt === null ? null : Math.max(0, now - store.lastChangeAt) / 1_000;
  return (
    <span className="fs-12">
      <Switch isOn={!store.isPaused} onChange={(on) => store.pause(!on)}>
        <span>
          {store.isPaused
            ? 'Paused'
            : `Watching ${store.state.at === 'listed' ? counted(store.tree.root.live, 'key') : ''}`}
          <span className="text-3">
            {since === null ? '' : ` last update ${since < 10 ? since.toFixed(1) : Math.round(since)} s ago`}
          </span>
        </span>
      </Switch>
    </span>
  );
}

function NoKey({ store, onNew, canPut }: { store: KeyStore; onNew: () => void; canPut: boolean }) {
  const isEmpty = store.state.at === 'listed' && store.table.count === 0;
  return (
    <div className="alone grow">
      <EmptyState
        icon="kv"
        title={isEmpty ? 'This bucket has no keys' : 'No key selected'}
        actions={
          canPut && (
            <Button icon="plus" onPress={onNew}>
              Create key
            </Button>
          )
        }
      >
        {isEmpty
          ? 'Create a key here or from an application, and you will see it at once.'
          : 'Select a key to see its value and history. Keys: arrows move in the tree, Enter opens.'}
      </EmptyState>
    </div>
  );
}

/** Expands the key tree down to the key that the URL names, as soon as that key is listed. */
function useReveal(store: KeyStore, selected: string | null): void {
  const revealed = useRef<string | null>(null);
  const isThere = selected !== null && store.table.idOf(selected) >= 0;
  const reveal = useEffectEvent(() => {
    if (selected === null || revealed.current === selected) return;
    revealed.current = selected;
    store.reveal(selected);
  });
  useEffect(() => {
    if (isThere) reveal();
  }, [isThere, selected]);
}

/**
 * Returns the prefix to propose for a new key. If the current row of the key tree is a branch, this is that branch's
 * path. Otherwise it is the selected key up to its last delimiter.
 */
function prefixOf(current: string | null, selected: string | null, delimiter: string): string {
  const path = current === null ? null : branchPath(current);
  if (path !== null) return `${path}${delimiter}`;
  const cut = selected?.lastIndexOf(delimiter) ?? -1;
  return cut < 0 ? '' : (selected ?? '').slice(0, cut + delimiter.length);
}
