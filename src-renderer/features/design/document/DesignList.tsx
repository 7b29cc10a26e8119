import { useState } from 'react';
import type { DesignFile } from '#features/design/model/design.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { inSlot, Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { pathOfDesign } from '../designer-path.ts';
import { removeDesign } from './design-files.ts';
import styles from './DesignStarts.module.css';
import { DesignStarts } from './DesignStarts.tsx';
import { NewDesignDialog } from './NewDesignDialog.tsx';

const COLUMNS: Column<DesignFile>[] = [
  {
    id: 'id',
    title: 'Design',
    width: 'minmax(200px, 2fr)',
    cell: (file) => (
      <span className="line">
        <span className="mono">{file.id}</span>
        <Slot name="designs.state" id={file.id} />
        <span className="text-3 fs-12 ellipsis">{file.path}</span>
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
  const [sort, setSort] = useState<Sort>({ column: 'changedAt', isDescending: true });
  const [selected, setSelected] = useState<string | null>(null);
  const discover = inSlot('designer.discover');
  const create = () => openDialog((close) => <NewDesignDialog host={host} onClose={close} />);
  return (
    <div className="fill-column">
      <ScreenBar
        title="Designer"
        actions={
          <>
            {discover && (
              <Button icon="search" onPress={() => discover(host)}>
                Create from cluster
              </Button>
            )}
            <Slot name="designs.import" />
            <Button variant="primary" icon="plus" onPress={create}>
              New design
            </Button>
          </>
        }
      >
        <Slot name="designs.tabs" />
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
          columns={COLUMNS}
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
