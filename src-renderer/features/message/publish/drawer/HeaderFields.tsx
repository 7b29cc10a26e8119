import type { PublishProblem } from '#features/message/model/publish-draft.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import styles from '../PublishDrawer.module.css';
import { FieldProblem, isWrong } from './field-problem.tsx';

interface HeaderFieldsProps {
  headers: [string, string][];
  problems: readonly PublishProblem[];
  onChange: (headers: [string, string][]) => void;
}

/** The inputs for the message's header names and values, in the order in which the headers are sent. */
export function HeaderFields({ headers, problems, onChange }: HeaderFieldsProps) {
  const set = (at: number, pair: [string, string]) => onChange(headers.map((header, i) => (i === at ? pair : header)));
  return (
    <div role="group" aria-label="Headers">
      <div className={styles.title}>
        Headers
        <Button
          className="line end"
          variant="quiet"
          size="sm"
          icon="plus"
          onPress={() => onChange([...headers, ['', '']])}
        >
          Add
        </Button>
      </div>
      {headers.map(([name, value], i) => (
        // Use the index as the React key, because header names may repeat.
        <div key={i}>
          <div className={styles.line}>
            <Input
              className={styles.name}
              mono
              aria-label={`Name of header ${i + 1}`}
              aria-invalid={name !== '' && isWrong(problems, `headers.${i}`)}
              placeholder="Name"
              value={name}
              onChange={(next) => set(i, [next, value])}
            />
            <Input
              className="grow"
              mono
              aria-label={`Value of header ${i + 1}`}
              placeholder="Value"
              value={value}
              onChange={(next) => set(i, [name, next])}
            />
            <IconButton
              icon="close"
              size="sm"
              label={`Remove header ${name || i + 1}`}
              onPress={() => onChange(headers.filter((_, at) => at !== i))}
            />
          </div>
          <FieldProblem problems={problems} field={`headers.${i}`} />
        </div>
      ))}
    </div>
  );
}
