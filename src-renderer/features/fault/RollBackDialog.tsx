import { useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { SecondReplica } from './SecondReplica.tsx';

interface RollBackDialogProps {
  node: NodeName;
  host: HostClient;
  onClose: () => void;
}

/**
 * The dialog that rolls a node's disk back to a copy that the user made earlier. The dialog explains which real failure
 * this simulates. The user confirms by typing the node's name.
 */
export function RollBackDialog({ node, host, onClose }: RollBackDialogProps) {
  const [second, setSecond] = useState(false);
  const roll = (confirm: string) =>
    host.call('fault.inject', {
      recipe: { kind: 'storage.roll-back', aims: [{ by: 'node', node }] },
      confirm,
      secondReplica: second ? 'touch' : 'refuse',
    });
  return (
    <ConfirmDialog
      title={`Roll the disk of ${node} back`}
      icon="restart"
      word={node}
      confirmLabel={`Roll ${node} back`}
      onConfirm={roll}
      explain={(thrown) => toErrorData(thrown, 'fault.inject')}
      onClose={onClose}
    >
      <p>
        This simulates a power loss: the disk of {node} goes back to its copy, and everything written after the copy is
        lost. A real power loss loses less: only what the system had not yet written to disk. The copy is kept.
      </p>
      <SecondReplica isOn={second} onChange={setSecond} />
    </ConfirmDialog>
  );
}
