import { useDeferredValue, useEffect, useMemo, useRef, useState, type DragEvent } from 'react';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { ActionMenu, useToolsNow } from '#renderer/actions/index.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { GroupPlates } from '#renderer/features/cluster/plates/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { streamPath } from '#renderer/state/paths.ts';
import { navigate, redirect } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { DataTable, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, count, counted, limitBytes, percent } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { StatStrip } from '#renderer/ui/StatStrip.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import { bucketMenu } from './bucket-menu.tsx';
import { filesOfDrop, filesOfInput, type PickedFile } from './dropped-files.ts';
import { objectColumns } from './object-columns.tsx';
import { objectContextMenu, objectMenu, saveObject } from './object-menu.tsx';
import { bucketPath, objectPath } from './object-path.ts';
import { rowsOf, trailOf } from './object-rows.ts';
import { ObjectInspector } from './ObjectInspector.tsx';
import styles from './ObjectsScreen.module.css';
import { Transfers } from './Transfers.tsx';
import { planUploads } from './upload-plan.ts';
import { enqueue } from './upload-queue.ts';
import { UploadDialog } from './UploadDialog.tsx';
import { useObjects } from './use-objects.ts';

interface BucketScreenProps {
  bucket: string;
  selected: string | null;
}

/**
 * The screen of one object store. It shows running transfers, the table of objects, and the selected object in a side
 * panel. Files can be dropped anywhere on it.
 */
export function BucketScreen({ bucket, selected }: BucketScreenProps) {
  const host = useHost();
  const tools = useToolsNow();
  const buckets = useTopic('object.buckets', null);
  const phase = useTopic('lab.snapshot', null)?.phase;
  const isInspectorOpen = useView((view) => view.isInspectorOpen);
  const { entries, pending, error } = useObjects(bucket);
  const [folder, setFolder] = useState('');
  const [filter, setFilter] = useState('');
  const [sort, setSort] = useState<Sort>({ column: 'name', isDescending: false });
  const [picked, setPicked] = useState<readonly PickedFile[] | null>(null);
  const [isOver, setOver] = useState(false);
  // Restore the focus when a focused element in the header disappears. The table is excluded, because it unmounts rows
  // whenever it scrolls.
  const head = useRef<HTMLDivElement>(null);
  useFocusStays(head);
  // Plain inputs instead of FileButton, because a shortcut and a menu item open these file choosers too.
  const picker = useRef<HTMLInputElement>(null);
  const [folderPicker, setFolderPicker] = useState<HTMLInputElement | null>(null);
  // React has no prop for `webkitdirectory`.
  useEffect(() => folderPicker?.setAttribute('webkitdirectory', ''), [folderPicker]);
  const wanted = useDeferredValue(filter);
  const rows = useMemo(() => rowsOf(entries.values(), folder, wanted), [entries, folder, wanted]);
  const summary = buckets?.find((candidate) => candidate.config.bucket === bucket);
  const stored = useMemo(() => [...entries.values()].reduce((sum, entry) => sum + entry.size, 0), [entries]);
  const chosen = selected === null ? undefined : entries.get(selected);
  const isSealed = summary?.sealed === true;

  const add = (files: readonly PickedFile[]) => setPicked(files.length === 0 ? null : files);
  const onDrop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    if (!isSealed) void filesOfDrop(event.dataTransfer).then(add);
  };
  const show = (key: string) => (selected === null ? navigate : redirect)(objectPath(bucket, key));
  const open = (key: string) => {
    if (key.endsWith('/') && !entries.has(key)) {
      setFolder(key);
      return;
    }
    show(key);
    useView.getState().showInspector(true);
  };

  return (
    <div className="fill-row">
      <div
        className={cx('fill-column', isOver && styles.over)}
        onDragOver={(event) => {
          event.preventDefault();
          setOver(!isSealed);
        }}
        onDragLeave={() => setOver(false)}
        onDrop={onDrop}
      >
        <div ref={head} style={{ display: 'contents' }}>
          <ScreenBar
            title="Objects"
            wraps
            actions={
              <>
                <FilterInput
                  label="Filter objects by name"
                  placeholder="Filter by name"
                  value={filter}
                  onChange={setFilter}
                />
                <Button
                  variant="primary"
                  icon="upload"
                  data-upload
                  isDisabled={isSealed}
                  onPress={() => picker.current?.click()}
                >
                  Upload
                </Button>
                <Menu
                  label={`More for ${bucket}`}
                  placement="bottom end"
                  groups={bucketMenu({ host, tools, bucket, summary, pickFolder: () => folderPicker?.click() })}
                >
                  <IconButton icon="more" label={`More for ${bucket}`} variant="outline" />
                </Menu>
              </>
            }
          >
            <BarDivider />
            <Select
              label="Bucket"
              mono
              icon="objects"
              className={styles.switcher}
              value={bucket}
              onChange={(next) => navigate(bucketPath(next))}
              options={(buckets ?? []).map((bucket) => ({ id: bucket.config.bucket, label: bucket.config.bucket }))}
            />
            {summary && (
              <GroupPlates group={streamGroupId(summary.stream)} nodes={summary.nodes} leader={summary.leader} />
            )}
          </ScreenBar>
          <StatStrip
            label={`Figures of ${bucket}`}
            items={[
              ['Objects', pending === null ? count(entries.size) : `${count(entries.size)}, loading`],
              ['Size', bytes(stored)],
              !!summary && ['Size with replicas', bytes(summary.bytes * Math.max(1, summary.nodes.length))],
              !!summary && [
                'Limit',
                summary.config.max_bytes > 0
                  ? `${limitBytes(summary.config.max_bytes)}, ${percent((100 * summary.bytes) / summary.config.max_bytes)} used`
                  : 'none',
              ],
              !!summary && ['Replicas', String(summary.config.num_replicas)],
              ['Sealed', isSealed ? 'yes' : 'no'],
              [
                'Stream',
                <PathLink key="stream" to={streamPath(`OBJ_${bucket}`)}>
                  OBJ_{bucket}
                </PathLink>,
              ],
            ]}
          />
          {phase === 'no-quorum' && (
            <div className={styles.notes}>
              <Note kind="down" title="No quorum: the bucket is read-only">
                You can still read objects from a running replica, but they may be out of date. You cannot upload,
                delete or rename objects until most replicas are up again.
              </Note>
            </div>
          )}
          {error && (phase !== 'no-quorum' || entries.size === 0) && (
            <div className={styles.notes}>
              <ErrorNote error={error} />
            </div>
          )}
          <Transfers bucket={bucket} onShow={(_, name) => show(name)} />
        </div>
        {folder !== '' && (
          <nav className={styles.trail} aria-label="Folder">
            <button type="button" onClick={() => setFolder('')}>
              {bucket}
            </button>
            {trailOf(folder).map((step) => (
              <span key={step.folder}>
                /{' '}
                <button type="button" onClick={() => setFolder(step.folder)}>
                  {step.label}
                </button>
              </span>
            ))}
          </nav>
        )}
        <div className="fill-column">
          {entries.size === 0 && pending === null && !error ? (
            <div className="alone">
              <EmptyState
                icon="objects"
                title={`${bucket} is empty`}
                actions={
                  <Button
                    variant="primary"
                    isDisabled={isSealed}
                    onPress={() => {
                      // This button disappears when the first object is uploaded, so move the focus to the Upload
                      // button in the header.
                      head.current?.querySelector<HTMLElement>('[data-upload]')?.focus();
                      picker.current?.click();
                    }}
                  >
                    Upload files
                  </Button>
                }
              >
                Upload files, or drop them here. Other clients see an object when its upload is complete.
              </EmptyState>
            </div>
          ) : (
            <DataTable
              label={`Objects of ${bucket}`}
              columns={objectColumns(
                wanted === '',
                (link) => link.bucket === bucket && link.name !== null && pending === null && !entries.has(link.name),
              )}
              rows={rows}
              keyOf={(row) => row.key}
              selected={selected}
              onSelect={(key) => entries.has(key) && show(key)}
              onOpen={open}
              onEnter={open}
              sort={sort}
              onSort={setSort}
              rowMenu={(row) =>
                row.kind === 'object' ? objectContextMenu({ bucket, entry: row.entry, isSealed }) : undefined
              }
              rowActions={(row) =>
                row.kind === 'object' && (
                  <>
                    <Button
                      size="sm"
                      icon="download"
                      onPress={() => void callOrToast('object.save', saveObject(host, bucket, row.entry.name))}
                    >
                      Download
                    </Button>
                    <ActionMenu
                      label={`More for ${row.entry.name}`}
                      placement="bottom end"
                      groups={(tools) => objectMenu({ bucket, entry: row.entry, isSealed }, tools)}
                    >
                      <IconButton icon="more" label={`More for ${row.entry.name}`} size="sm" variant="outline" />
                    </ActionMenu>
                  </>
                )
              }
              empty={
                <p className={styles.nothing}>
                  {pending === null
                    ? `No object name in this folder contains “${filter}”.`
                    : `Loading ${counted(pending, 'object')}`}
                </p>
              }
            />
          )}
        </div>
        {!isSealed && (
          <p className={styles.drop}>
            <Icon name="upload" size={16} />
            <span>
              Drop files or folders here. Jetlab stores them in chunks on <span className="mono">$O.{bucket}.C.*</span>
            </span>
          </p>
        )}
        <input
          ref={picker}
          type="file"
          multiple
          className={styles.hidden}
          aria-label="Files to upload"
          tabIndex={-1}
          onChange={(event) => {
            add(filesOfInput(event.target));
            event.target.value = '';
          }}
        />
        <input
          ref={setFolderPicker}
          type="file"
          className={styles.hidden}
          aria-label="Folder to upload"
          tabIndex={-1}
          onChange={(event) => {
            add(filesOfInput(event.target));
            event.target.value = '';
          }}
        />
      </div>
      {/* What an upload replaces is known only when the list is whole, and can change while the dialog is open. */}
      {picked !== null && (pending === null || error !== null) && (
        <UploadDialog
          bucket={bucket}
          plan={planUploads(picked, folder, entries)}
          entries={entries}
          onClose={() => setPicked(null)}
          onUpload={(files, options) => enqueue(host, bucket, files, options)}
        />
      )}
      {isInspectorOpen && selected !== null && chosen && (
        <ObjectInspector
          key={chosen.nuid}
          bucket={bucket}
          entry={chosen}
          isSealed={isSealed}
          onClose={() => navigate(bucketPath(bucket))}
        />
      )}
    </div>
  );
}
