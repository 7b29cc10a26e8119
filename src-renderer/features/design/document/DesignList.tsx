import { useMemo, useState } from 'react';
import type { DesignFile } from '#features/design/model/design.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { pathOfDesign } from '../designer-path.ts';
import { DiscoverDialog } from '../discover/DiscoverDialog.tsx';
import { ImportDialog } from '../imports/ImportDialog.tsx';
import { openFile } from '../imports/open-file.tsx';
import { usePastedFiles } from '../imports/use-pasted-files.ts';
import { tabLinks } from '../namespace/tabs.ts';
import { removeDesign } from './design-files.ts';
import styles from './DesignStarts.module.css';
import { DesignStarts } from './DesignStarts.tsx';
import { NewDesignDialog } from './NewDesignDialog.tsx';

const columnsFor = (played: string | null): Column<DesignFile>[] => [
  {
    id: 'id',
    title: 'Design',
    width: 'minmax(200px, 2fr)',
    cell: (file) => (
      <span className="line">
        <span className="mono">{file.id}</span>
        {file.id === played && (
          <Chip kind="ok" icon="play">
            playing
          </Chip>
        )}
      </span>
    ),
    compare: (a, b) => a.id.localeCompare(b.id),
  },
  figureColumn('subjects', 'Subjects', '120px', (file) => file.subjects),
  figureColumn('bytes', 'Size', '120px', (file) => file.bytes, bytes),
  figureColumn('changedAt', 'Changed', '200px', (file) => file.changedAt, dateAndClock),
];

/** The designs of the workspace. */
export function DesignList() {
  const host = useHost();
  const files = useTopic('design.files', null);
  const status = useTopic('play.status', null);
  const played = status && status.state !== 'ended' ? status.designId : null;
  const columns = useMemo(() => columnsFor(played), [played]);
  const [sort, setSort] = useState<Sort>({ column: 'changedAt', isDescending: true });
  const [selected, setSelected] = useState<string | null>(null);
  usePastedFiles(host);
  const create = () => openDialog((close) => <NewDesignDialog host={host} onClose={close} />);
  return (
    <div className="fill-column">
      <ScreenBar
        title="Designer"
        actions={
          <>
            <Button icon="search" onPress={() => openDialog((close) => <DiscoverDialog host={host} onClose={close} />)}>
              Create from cluster
            </Button>
            <Button icon="upload" onPress={() => openFile(host)}>
              Open file
            </Button>
            <Button onPress={() => openDialog((close) => <ImportDialog host={host} onClose={close} />)}>
              Paste text
            </Button>
            <Button variant="primary" icon="plus" onPress={create}>
              New design
            </Button>
          </>
        }
      >
        <BarLinks label="Designer" links={tabLinks(null)} onGo={navigate} />
        {files && (
          <span className="text-3 fs-12 ellipsis" role="status">
            {counted(files.length, 'design')}
          </span>
        )}
      </ScreenBar>
      {files?.length === 0 && (
        <p className={styles.hint}>
          No designs yet. Begin with one of these, or bring what you have: drop or paste a table, a server
          configuration, Terraform, AsyncAPI or the topics of Kafka.
        </p>
      )}
      {files && <DesignStarts isLarge={files.length === 0} />}
      {files && files.length > 0 && (
        <DataTable
          label="Designs"
          columns={columns}
          rows={files}
          keyOf={(file) => file.id}
          selected={selected}
          onSelect={setSelected}
          onOpen={(id) => navigate(pathOfDesign(id, 'system'))}
          sort={sort}
          onSort={setSort}
          rowActions={(file) => (
            <Button size="sm" variant="quiet" icon="trash" onPress={() => void removeDesign(host, file.id)}>
              Remove
            </Button>
          )}
        />
      )}
    </div>
  );
}
