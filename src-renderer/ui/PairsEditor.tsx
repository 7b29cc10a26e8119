import { Button } from './Button.tsx';
import { IconButton } from './IconButton.tsx';
import { Input } from './Input.tsx';
import styles from './PairsEditor.module.css';

interface PairsEditorProps {
  /** The noun for one pair: "metadata entry". */
  noun: string;
  pairs: readonly (readonly [key: string, value: string])[];
  onChange: (pairs: (readonly [string, string])[]) => void;
  keyPlaceholder?: string;
  valuePlaceholder?: string;
}

/**
 * An editor for name-value pairs, with one row for each pair. It accepts duplicate names; the caller must report them
 * as a problem.
 */
export function PairsEditor({
  noun,
  pairs,
  onChange,
  keyPlaceholder = 'name',
  valuePlaceholder = 'value',
}: PairsEditorProps) {
  const replace = (index: number, pair: readonly [string, string]) =>
    onChange(pairs.map((old, at) => (at === index ? pair : old)));
  return (
    <div className={styles.pairs}>
      {pairs.map(([key, value], index) => (
        <div key={index} className={styles.pair}>
          <Input
            mono
            aria-label={`Name of ${noun} ${index + 1}`}
            placeholder={keyPlaceholder}
            value={key}
            onChange={(next) => replace(index, [next, value])}
          />
          <Input
            mono
            aria-label={`Value of ${noun} ${index + 1}`}
            placeholder={valuePlaceholder}
            value={value}
            onChange={(next) => replace(index, [key, next])}
          />
          <IconButton
            icon="close"
            label={`Remove ${noun} ${index + 1}`}
            onPress={() => onChange(pairs.filter((_, at) => at !== index))}
          />
        </div>
      ))}
      <Button size="sm" icon="plus" onPress={() => onChange([...pairs, ['', '']])}>
        Add {noun}
      </Button>
    </div>
  );
}
