import { useState } from 'react';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { ChangeDialog } from './ChangeDialog.tsx';
import styles from './PlanPreview.module.css';
import type { SpareActions } from './PlanPreview.tsx';

const ANY = 'any';

interface MoveDialogProps {
  stream: string;
  spareActions: SpareActions;
  onClose: () => void;
}

/** Chooses which replica of a stream moves and where to, and previews the move. */
export function MoveDialog({ stream, spareActions, onClose }: MoveDialogProps) {
  const groups = useTopic('raft.groups', null);
  const nodes = useTopic('lab.snapshot', null)?.nodes ?? [];
  const [chosen, setChosen] = useState<{ from?: string; to?: string }>({});
  const members = groups?.find(({ id }) => id === streamGroupId(stream))?.members ?? [];
  const free = nodes.filter(({ name }) => !members.some(({ node }) => node === name)).map(({ name }) => name);
  // Move a follower by default, because moving the leader causes an election.
  const { from = (members.findLast(({ role }) => role !== 'leader') ?? members[0])?.node, to = ANY } = chosen;
  const title = `Move a replica of ${stream}`;
  if (groups === undefined) return null;
  if (from === undefined) {
    return (
      <Dialog title={title} icon="arrow" leave="Close" onClose={onClose}>
        <p>No node reports a replica of {stream}.</p>
      </Dialog>
    );
  }
  return (
    <ChangeDialog
      change={{ kind: 'move', stream, from, ...(to !== ANY && { to }) }}
      title={title}
      spareActions={spareActions}
      onClose={onClose}
    >
      <div className={styles.fields}>
        <Field label="From">
          {(ids) => (
            <Select
              label="From"
              options={members.map(({ node, role }) => ({ id: node, label: node, detail: role }))}
              value={from}
              onChange={(node) => setChosen({ ...chosen, from: node })}
              {...ids}
            />
          )}
        </Field>
        <Field label="To">
          {(ids) => (
            <Select
              label="To"
              options={[{ id: ANY, label: 'The servers choose' }, ...free.map((id) => ({ id, label: id }))]}
              value={to}
              onChange={(node) => setChosen({ ...chosen, to: node })}
              {...ids}
            />
          )}
        </Field>
      </div>
    </ChangeDialog>
  );
}
