import type { ObjectEntry } from '#features/object/model/object.ts';
import type { Column } from '#renderer/ui/DataTable.tsx';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { foldersFirst, sizeOf, timeOf, type ObjectRow } from './object-rows.ts';
import styles from './ObjectsScreen.module.css';

const collator = new Intl.Collator('en', { numeric: true });

type IsMissing = (link: NonNullable<ObjectEntry['link']>) => boolean;

/**
 * @param inFolders whether names are shown without their folder
 * @param isMissing whether the target of a link is known not to exist
 */
export function objectColumns(inFolders: boolean, isMissing: IsMissing): readonly Column<ObjectRow>[] {
  return [
    {
      id: 'name',
      title: 'Name',
      width: 'minmax(220px, 2fr)',
      cell: (row) => (
        <span className={styles.name}>
          <Icon name={row.kind === 'folder' ? 'folder' : row.entry.link ? 'link' : 'file'} size={14} />
          <SafeText text={row.kind === 'folder' || inFolders ? row.label : row.key} />
          {row.kind === 'folder' && <span className={styles.inside}>{counted(row.objects, 'object')}</span>}
        </span>
      ),
      compare: foldersFirst((a, b) => collator.compare(a.label, b.label)),
    },
    {
      id: 'size',
      title: 'Size',
      width: '96px',
      isNumber: true,
      cell: (row) => (row.kind === 'object' && row.entry.link ? 'link' : bytes(sizeOf(row))),
      compare: foldersFirst((a, b) => sizeOf(a) - sizeOf(b)),
    },
    {
      id: 'chunks',
      title: 'Chunks',
      width: '80px',
      isNumber: true,
      cell: (row) => (row.kind === 'object' && !row.entry.link ? count(row.entry.chunks) : ''),
      compare: foldersFirst(
        (a, b) => (a.kind === 'object' ? a.entry.chunks : 0) - (b.kind === 'object' ? b.entry.chunks : 0),
      ),
    },
    {
      id: 'time',
      title: 'Modified',
      width: '152px',
      cell: (row) => <span className="mono">{dateAndClock(timeOf(row))}</span>,
      compare: foldersFirst((a, b) => timeOf(a) - timeOf(b)),
    },
    {
      id: 'digest',
      title: 'Digest',
      width: 'minmax(120px, 1fr)',
      cell: (row) => row.kind === 'object' && <span className={styles.digest}>{lead(row.entry, isMissing)}</span>,
    },
  ];
}

/**
 * Shows the target of a link. For any other object, shows the start and end of its digest, which are enough to tell two
 * digests apart.
 */
function lead({ link, digest }: ObjectEntry, isMissing: IsMissing) {
  if (link)
    return (
      <>
        {isMissing(link) && <span className="text-late">Broken </span>}
        <SafeText text={`→ ${link.name === null ? `bucket ${link.bucket}` : `${link.bucket}/${link.name}`}`} />
      </>
    );
  const text = digest.replace(/^SHA-256=/, '');
  return text === '' ? '' : `SHA-256 ${text.slice(0, 6)}…${text.slice(-5)}`;
}
