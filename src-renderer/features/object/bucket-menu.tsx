import type { ObjectBucketSummary } from '#features/object/model/object.ts';
import { runAction, type useToolsNow } from '#renderer/actions/index.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { openCopyDialog } from '#renderer/features/connection/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { streamPath } from '#renderer/state/paths.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';

const BucketDialog = lazyPart(async () => (await import('./BucketDialog.tsx')).BucketDialog);
const ExportDialog = lazyPart(async () => (await import('./ExportDialog.tsx')).ExportDialog);
const LeftoversDialog = lazyPart(async () => (await import('./LeftoversDialog.tsx')).LeftoversDialog);
const LinkBucketDialog = lazyPart(async () => (await import('./LinkBucketDialog.tsx')).LinkBucketDialog);
const RemoveBucketDialog = lazyPart(async () => (await import('./RemoveBucketDialog.tsx')).RemoveBucketDialog);
const SealBucketDialog = lazyPart(async () => (await import('./SealBucketDialog.tsx')).SealBucketDialog);

interface BucketMenuContext {
  host: HostClient;
  tools: ReturnType<typeof useToolsNow>;
  bucket: string;
  summary: ObjectBucketSummary | undefined;
  /** Opens the chooser for a folder to upload; `null` if uploads are not possible. */
  pickFolder: (() => void) | null;
}

/** Returns the menu entries for actions that apply to a whole bucket. */
export function bucketMenu({ host, tools, bucket, summary, pickFolder }: BucketMenuContext): MenuGroup[] {
  const isSealed = summary?.sealed === true;
  return [
    {
      entries: [
        ...(pickFolder
          ? [
              {
                id: 'folder',
                label: 'Upload a folder',
                icon: 'folder' as const,
                isDisabled: isSealed,
                onSelect: pickFolder,
              },
            ]
          : []),
        {
          id: 'export',
          label: 'Export as a folder',
          icon: 'download',
          onSelect: () => openDialog((close) => <ExportDialog host={host} bucket={bucket} onClose={close} />),
        },
        ...(currentTarget() === null
          ? []
          : [
              {
                id: 'copyToLab',
                label: 'Copy to the lab',
                icon: 'lab' as const,
                onSelect: () => openCopyDialog(`OBJ_${bucket}`),
              },
            ]),
        {
          id: 'link',
          label: 'Link to another bucket',
          icon: 'link',
          isDisabled: isSealed,
          onSelect: () => openDialog((close) => <LinkBucketDialog bucket={bucket} onClose={close} />),
        },
        {
          id: 'verify',
          label: 'Verify all digests',
          icon: 'check',
          onSelect: () => void callOrToast('object.verifyBucket', host.call('object.verifyBucket', { bucket })),
        },
        {
          id: 'leftovers',
          label: 'Look for leftover chunks',
          icon: 'search',
          onSelect: () => openDialog((close) => <LeftoversDialog host={host} bucket={bucket} onClose={close} />),
        },
      ],
    },
    {
      entries: [
        {
          id: 'edit',
          label: 'Change settings',
          icon: 'settings',
          isDisabled: !summary || isSealed,
          onSelect: () => summary && openDialog((close) => <BucketDialog edited={summary} onClose={close} />),
        },
        {
          id: 'stream',
          label: 'Open as stream',
          icon: 'streams',
          onSelect: () => navigate(streamPath(`OBJ_${bucket}`)),
        },
        {
          id: 'diagnose',
          label: 'Diagnose',
          icon: 'search',
          onSelect: () =>
            void runAction(diagnose, { kind: 'stream', stream: `OBJ_${bucket}` }, tools()).catch(() => {}),
        },
      ],
    },
    {
      entries: [
        {
          id: 'seal',
          label: 'Seal bucket',
          icon: 'lock',
          danger: true,
          isDisabled: isSealed,
          onSelect: () => openDialog((close) => <SealBucketDialog host={host} bucket={bucket} onClose={close} />),
        },
        {
          id: 'remove',
          label: 'Delete bucket',
          icon: 'trash',
          danger: true,
          onSelect: () => openDialog((close) => <RemoveBucketDialog host={host} bucket={bucket} onClose={close} />),
        },
      ],
    },
  ];
}
