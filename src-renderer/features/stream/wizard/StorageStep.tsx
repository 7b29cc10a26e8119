import { streamFields } from '#features/config/model/stream/index.ts';
import { FieldGroup, ReplicasRow, type FieldRowDraft } from '#renderer/features/config/index.ts';

interface StorageStepProps {
  draft: FieldRowDraft;
  version: string | null;
  servers: number;
}

const fields = streamFields.filter((field) => field.group === 'storage');

/** The wizard's step for the storage type, the number of replicas and their placement. */
export function StorageStep({ draft, version, servers }: StorageStepProps) {
  return (
    <FieldGroup
      fields={fields}
      draft={draft}
      version={version}
      rows={{ num_replicas: (field) => <ReplicasRow field={field} draft={draft} servers={servers} /> }}
    />
  );
}
