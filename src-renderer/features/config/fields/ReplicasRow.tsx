import { quorumOf, tolerates } from '#broker/cluster/lab/model/topology.ts';
import { counted } from '#renderer/ui/figures.ts';
import { ReplicaChoice } from '#renderer/ui/ReplicaChoice.tsx';
import type { AnyField } from '../config-draft.ts';
import { FieldRow, type FieldRowDraft } from './FieldRow.tsx';

interface ReplicasRowProps {
  field: AnyField;
  draft: FieldRowDraft;
  /** The number of servers that are available to hold replicas. */
  servers: number;
}

/** The form row for a stream's number of replicas. Its hint says how many server failures the stream tolerates. */
export function ReplicasRow({ field, draft, servers }: ReplicasRowProps) {
  const replicas = Number(draft.config[field.name] ?? 1) || 1;
  const choose = (count: number) => {
    draft.set(field.name, count);
    draft.touch(field.name);
  };
  return (
    <FieldRow
      field={field}
      draft={draft}
      hint={formatReplicas(replicas)}
      control={() => <ReplicaChoice value={replicas} servers={servers} onChange={choose} />}
    />
  );
}

function formatReplicas(replicas: number): string {
  if (replicas === 1)
    return 'One server stores the stream. While this server is down, nobody can read or publish messages.';
  const down = tolerates(replicas);
  return `Quorum is ${quorumOf(replicas)} of ${replicas}: the stream keeps working with ${down === 0 ? 'no server' : counted(down, 'server')} down.`;
}
