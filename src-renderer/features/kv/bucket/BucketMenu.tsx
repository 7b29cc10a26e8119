import type { KvBucketSummary } from '#features/kv/model/kv-bucket.ts';
import { ActionMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { copyToLab } from '#renderer/features/connection/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { editBucketPath, streamPath } from '#renderer/state/paths.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import { openCompare, openCopy, openExport, openImport, openMarkers } from '../bulk/open-bulk.tsx';
import { BucketStreamDialog } from '../explain/BucketStreamDialog.tsx';
import { RaceDialog } from '../explain/RaceDialog.tsx';
import { DeleteBucketDialog } from './DeleteBucketDialog.tsx';

interface BucketMenuProps {
  bucket: string;
  summary: KvBucketSummary | undefined;
  /** The selected key. The menu item "Show bucket as a stream" starts with the messages of this key. */
  selected: string | null;
  size?: 'sm' | 'md';
}

/** The menu of actions that apply to a whole bucket. */
export function BucketMenu({ bucket, summary, selected, size = 'md' }: BucketMenuProps) {
  return (
    <ActionMenu
      label={`Actions on ${bucket}`}
      placement="bottom end"
      groups={(tools) => bucketGroups({ bucket, summary, selected }, tools)}
    >
      <IconButton icon="more" label={`More on ${bucket}`} variant={size === 'sm' ? 'quiet' : 'outline'} size={size} />
    </ActionMenu>
  );
}

export function bucketGroups({ bucket, summary, selected }: BucketMenuProps, tools: ActionTools): MenuGroup[] {
  const isReadOnly = summary?.config.mirror !== null;
  return [
    {
      heading: 'Keys',
      entries: [
        {
          id: 'import',
          label: 'Import keys',
          icon: 'upload',
          isDisabled: isReadOnly,
          onSelect: () => openImport(bucket),
        },
        { id: 'export', label: 'Export keys', icon: 'download', onSelect: () => openExport(bucket) },
        {
          id: 'compare',
          label: 'Compare with a file or bucket',
          icon: 'split',
          onSelect: () => openCompare(bucket),
        },
        {
          id: 'copy',
          label: 'Copy keys to another bucket',
          icon: 'copy',
          onSelect: () => openCopy({ from: bucket, chosen: { keys: [], patterns: ['>'], count: null } }),
        },
        {
          id: 'markers',
          label: 'Purge deleted markers',
          icon: 'trash',
          isDisabled: isReadOnly,
          onSelect: () => openMarkers(bucket),
        },
      ],
    },
    {
      heading: 'Learn',
      entries: [
        {
          id: 'tape',
          label: 'Show bucket as a stream',
          icon: 'book',
          onSelect: () =>
            openDialog((close) => <BucketStreamDialog bucket={bucket} keyName={selected} onClose={close} />),
        },
        {
          id: 'race',
          label: 'Show two writers at once',
          icon: 'split',
          isDisabled: isReadOnly,
          onSelect: () => openDialog((close) => <RaceDialog bucket={bucket} onClose={close} />),
        },
      ],
    },
    {
      heading: 'Bucket',
      entries: [
        {
          id: 'stream',
          label: 'Open as stream',
          icon: 'streams',
          onSelect: () => navigate(streamPath(`KV_${bucket}`, 'overview')),
        },
        menuEntry(diagnose, { kind: 'stream', stream: `KV_${bucket}` }, tools),
        ...(currentTarget() === null ? [] : [menuEntry(copyToLab, { stream: `KV_${bucket}` }, tools)]),
        { id: 'edit', label: 'Edit options', icon: 'edit', onSelect: () => navigate(editBucketPath(bucket)) },
        {
          id: 'delete',
          label: 'Delete bucket',
          icon: 'trash',
          danger: true,
          onSelect: () =>
            openDialog((close) => <DeleteBucketDialog bucket={bucket} host={tools.host} onClose={close} />),
        },
      ],
    },
  ];
}
