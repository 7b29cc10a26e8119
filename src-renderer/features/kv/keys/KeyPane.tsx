import { useDeferredValue, useEffect, useRef, useState } from 'react';
import { checkKeyPattern } from '#features/kv/model/kv-key.ts';
import { useNow } from '#renderer/state/now.ts';
import { pointMark } from '#renderer/state/points.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Kbd } from '#renderer/ui/Kbd.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Tree, type TreeHandle } from '#renderer/ui/tree/Tree.tsx';
import { useKvView } from '../kv-view.ts';
import { keyContextMenu } from './key-menu.ts';
import { rowsOf, type KeyRows } from './key-rows.ts';
import type { KeyStore } from './key-store.ts';
import styles from './KeyPane.module.css';
import { KeyRow } from './KeyRow.tsx';
import { KeyViewMenu } from './KeyViewMenu.tsx';
import type { KeySelection } from './use-key-selection.ts';

interface KeyPaneProps {
  store: KeyStore;
  bucket: string;
  /** The filter that the server applies; `>` for all. */
  pattern: string;
  onPattern: (pattern: string) => void;
  selected: string | null;
  onOpen: (key: string) => void;
  /** The row from which the arrow keys move: a key or a branch. */
  current: string | null;
  onCurrent: (id: string) => void;
  selection: KeySelection;
  onRemove: () => void;
  onCopy: () => void;
}

/** Shows a bucket's keys as a tree or a flat list, with a filter field. Deleted keys can be shown too. */
export function KeyPane(props: KeyPaneProps) {
  const { store, bucket, pattern, onPattern, selected, onOpen, current, onCurrent, selection } = props;
  const { layout, showsGone, change } = useKvView();
  const [typed, setTyped] = useState(pattern === '>' ? '' : pattern);
  const text = useDeferredValue(typed.trim());
  const isPattern = /[*>]/.test(typed);
  const problem = isPattern && typed.trim() !== '>' ? checkKeyPattern(typed.trim()) : null;
  const input = useRef<HTMLDivElement>(null);
  const tree = useRef<TreeHandle>(null);
  const now = useNow(250);
  useSlash(input);

  const search = isPattern ? '' : text;
  const isFlat = layout === 'flat' || search !== '';
  const rows: KeyRows = rowsOf(store, isFlat, search);

  const total = showsGone ? store.table.count : store.tree.root.live;
  const submit = () => {
    if (problem !== null) return;
    onPattern(isPattern && typed.trim() !== '' ? typed.trim() : '>');
    tree.current?.focus();
  };
  return (
    <section className={styles.pane} aria-label={`Keys of ${bucket}`} {...pointMark('kv.keys')}>
      <div className={styles.bar} ref={input}>
        <Input
          type="search"
          aria-label="Filter keys"
          placeholder="Filter keys"
          title="Type a text to find keys that contain it. Use * or > to filter on the server, for example vehicle.*.route or vehicle.>, and press Enter."
          icon="filter"
          mono
          unit={typed === '' ? <Kbd>/</Kbd> : undefined}
          value={typed}
          aria-invalid={problem !== null}
          onChange={(next) => {
            setTyped(next);
            if (!/[*>]/.test(next) && pattern !== '>') onPattern('>');
          }}
          onKeyDown={(event) => {
            if (event.key === 'Enter') submit();
            if (event.key === 'Escape' && typed !== '') {
              setTyped('');
              onPattern('>');
              event.stopPropagation();
            }
            if (event.key === 'ArrowDown') {
              event.preventDefault();
              tree.current?.focus();
            }
          }}
          className="grow"
        />
        <IconButton
          icon="trash"
          label={showsGone ? 'Hide deleted keys' : 'Show deleted keys'}
          variant="outline"
          aria-pressed={showsGone}
          className={showsGone ? styles.on : undefined}
          onPress={() => change({ showsGone: !showsGone })}
        />
        <KeyViewMenu />
      </div>
      {problem !== null && <p className={styles.problem}>{problem}</p>}
      {isPattern && problem === null && typed.trim() !== pattern && (
        <p className={styles.hint}>
          Press Enter to filter by {typed.trim()}
          <Button size="sm" onPress={submit}>
            Filter
          </Button>
        </p>
      )}
      <ListingLine store={store} shown={rows.count} total={total} isSearch={search !== ''} />
      {store.state.at === 'failed' && (
        <div className={styles.note}>
          <ErrorNote error={store.state.error} />
        </div>
      )}
      {store.problem && (
        <div className={styles.note}>
          <Note kind="late" title={store.problem.message}>
            {store.isScan
              ? `These keys come from ${store.node ?? 'one replica'} and may be out of date. You will see changes again when the bucket has a leader.`
              : 'Jetlab continues the list when a server answers.'}
          </Note>
        </div>
      )}
      {rows.count === 0 && store.state.at === 'listed' ? (
        <p className={styles.nothing}>{formatNothing(search, pattern, store, showsGone)}</p>
      ) : (
        <Tree
          label={`Keys of ${bucket}`}
          count={rows.count}
          rowAt={rows.rowAt}
          indexOf={rows.indexOf}
          current={current ?? selected}
          onCurrent={onCurrent}
          onToggle={(id, isOpen) => store.toggle(branchPath(id) ?? '', isOpen)}
          onActivate={(id) => {
            const path = branchPath(id);
            if (path === null) onOpen(id.slice(2));
            else store.toggle(path, !(store.tree.branchOf(path)?.isOpen ?? false));
          }}
          isSelected={(id) => selection.has(id) || (selection.size === 0 && id === `k:${selected ?? ''}`)}
          onSelect={(id, how) => selection.select(id, how, rows)}
          onContextMenu={(event, id) => branchPath(id) === null && keyContextMenu({ bucket, key: id.slice(2) })(event)}
          find={rows.find}
          handle={tree}
        >
          {(index) => <KeyRow store={store} row={rows.childAt(index)} isFlat={isFlat} search={search} now={now} />}
        </Tree>
      )}
      {selection.size > 0 && (
        <div className={styles.foot} role="group" aria-label="Selected keys">
          <span role="status">{counted(selection.size, 'row')} selected</span>
          <Button size="sm" onPress={props.onCopy}>
            Copy to
          </Button>
          <Button size="sm" onPress={props.onRemove}>
            Delete
          </Button>
          <IconButton icon="close" label="Clear selection" size="sm" onPress={selection.clear} />
        </div>
      )}
    </section>
  );
}

/** Extracts the path from the id of a branch row, `b:<path>`. Returns `null` for the id of a key row. */
export function branchPath(id: string): string | null {
  return id.startsWith('b:') ? id.slice(2) : null;
}

function ListingLine({
  store,
  shown,
  total,
  isSearch,
}: {
  store: KeyStore;
  shown: number;
  total: number;
  isSearch: boolean;
}) {
  if (store.state.at === 'waiting')
    return (
      <p className={styles.line} role="status">
        <Icon name="waiting-arc" size={12} />
        Loading keys
      </p>
    );
  if (store.state.at === 'listing')
    return (
      <p className={styles.line} role="status">
        <Icon name="waiting-arc" size={12} />
        {count(store.table.count)} keys loaded, {count(store.state.pending)} remaining
      </p>
    );
  if (!isSearch) return null;
  return (
    <p className={styles.line} role="status">
      {count(shown)} of {counted(total, 'key')}
    </p>
  );
}

function formatNothing(search: string, pattern: string, store: KeyStore, showsGone: boolean): string {
  if (search !== '') return `No key contains “${search}”.`;
  if (pattern !== '>') return `No key matches ${pattern}.`;
  if (!showsGone && store.tree.root.gone > 0) return 'All keys are deleted or have expired.';
  return 'This bucket has no keys yet. Create one to see it here.';
}

/** Makes the `/` key focus the filter, unless the user is typing in a field. */
function useSlash(box: { current: HTMLElement | null }): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const target = event.target instanceof HTMLElement ? event.target : null;
      const takesText = target?.closest('input, textarea, select, [contenteditable="true"], [role="dialog"]') !== null;
      const inEditor = target?.shadowRoot !== null && target?.shadowRoot !== undefined;
      if (event.key !== '/' || event.ctrlKey || event.metaKey || takesText || inEditor) return;
      box.current?.querySelector('input')?.focus();
      event.preventDefault();
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [box]);
}
