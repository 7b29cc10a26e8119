import { useState } from 'react';
import { PairsEditor } from '#renderer/ui/PairsEditor.tsx';
import { sameValue } from '../config-draft.ts';
import { metadataOf, pairsOf, type Pair } from './metadata.ts';

interface MetadataInputProps {
  value: unknown;
  onChange: (value: Record<string, unknown> | undefined) => void;
}

/**
 * An input for metadata, with a row for each name and value. Rows without a name stay visible but are not part of the
 * value.
 */
export function MetadataInput({ value, onChange }: MetadataInputProps) {
  const [rows, setRows] = useState<readonly Pair[]>(() => pairsOf(value));
  const shown = sameValue(pairsOf(metadataOf(rows, value)), pairsOf(value)) ? rows : pairsOf(value);
  return (
    <PairsEditor
      noun="entry"
      pairs={shown}
      onChange={(next) => {
        setRows(next);
        onChange(metadataOf(next, value));
      }}
    />
  );
}
