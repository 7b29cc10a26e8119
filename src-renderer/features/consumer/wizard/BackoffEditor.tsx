import { parseDuration } from '#basics/text/duration.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { UnitInput } from '#renderer/ui/UnitInput.tsx';
import styles from './BackoffEditor.module.css';

const SECOND = 1e9;
const MINUTE = 60 * SECOND;

/** Common backoff delays, in nanoseconds. */
const presets = [
  { label: 'Quick: 1 s to 2 min', waits: [SECOND, 5 * SECOND, 30 * SECOND, 2 * MINUTE] },
  { label: 'Patient: 1 min to 6 h', waits: [MINUTE, 10 * MINUTE, 60 * MINUTE, 360 * MINUTE] },
] as const;

/** The initial delay of a new row: twice the previous one, or 1 s for the first. */
function nextWait(waits: readonly number[]): number {
  const last = waits.at(-1);
  return last === undefined || last <= 0 ? SECOND : last * 2;
}

interface BackoffEditorProps {
  value: readonly number[];
  onChange: (value: number[] | undefined) => void;
  onUnreadable: (index: number, text: string | null) => void;
  onBlur: () => void;
}

const units = [
  { id: 'ms', label: 'ms', factor: 1e6 },
  { id: 's', label: 'seconds', factor: 1e9 },
  { id: 'min', label: 'minutes', factor: 60e9 },
  { id: 'h', label: 'hours', factor: 3_600e9 },
];

/**
 * Edits a consumer's `backoff` list: how long the server waits for an ack after each delivery attempt. It has one row
 * per attempt. The last value applies to all further attempts.
 */
export function BackoffEditor({ value, onChange, onUnreadable, onBlur }: BackoffEditorProps) {
  const give = (next: number[]) => onChange(next.length === 0 ? undefined : next);
  return (
    <div className={styles.backoff}>
      {value.map((wait, index) => (
        <div key={index} className="line">
          <span className={styles.attempt}>{ordinal(index + 1)}</span>
          <span className={styles.wait}>
            <UnitInput
              aria-label={`Wait after delivery ${index + 1}`}
              label={`Unit of wait ${index + 1}`}
              value={wait}
              units={units}
              parse={parseDuration}
              onChange={(next) => give(value.map((old, at) => (at === index ? next : old)))}
              onUnreadable={(text) => onUnreadable(index, text)}
              onBlur={onBlur}
            />
          </span>
          <IconButton
            icon="close"
            label={`Remove wait ${index + 1}`}
            onPress={() => give(value.filter((_, at) => at !== index))}
          />
        </div>
      ))}
      <div className="chips">
        <Button size="sm" icon="plus" onPress={() => give([...value, nextWait(value)])}>
          Add wait
        </Button>
        {presets.map((preset) => (
          <Button key={preset.label} size="sm" variant="quiet" onPress={() => give([...preset.waits])}>
            {preset.label}
          </Button>
        ))}
        {value.length > 0 && (
          <Button size="sm" variant="quiet" onPress={() => onChange(undefined)}>
            No backoff
          </Button>
        )}
      </div>
    </div>
  );
}

function ordinal(n: number): string {
  const last = n % 10;
  const isTeen = n % 100 >= 11 && n % 100 <= 13;
  return `${n}${isTeen ? 'th' : last === 1 ? 'st' : last === 2 ? 'nd' : last === 3 ? 'rd' : 'th'}`;
}
