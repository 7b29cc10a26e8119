import { Segmented } from './Segmented.tsx';

interface ReplicaChoiceProps {
  value: number;
  /** The number of servers that are available to hold replicas. */
  servers: number;
  onChange: (replicas: number) => void;
}

/** Lets the user choose the number of replicas of a stream or bucket. JetStream allows at most five. */
export function ReplicaChoice({ value, servers, onChange }: ReplicaChoiceProps) {
  return (
    <Segmented
      label="Replicas"
      options={[1, 2, 3, 4, 5].map((count) => ({
        id: String(count),
        label: String(count),
        isDisabled: count > Math.max(servers, value),
      }))}
      value={String(value)}
      onChange={(id) => onChange(Number(id))}
    />
  );
}
