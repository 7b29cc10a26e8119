import { useId, useState, type ReactNode } from 'react';
import { NO_OPTIONS } from '#features/message/model/empty-draft.ts';
import type { PublishOptions, PublishProblem } from '#features/message/model/publish-draft.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from '../PublishDrawer.module.css';
import { FieldProblem, isWrong } from './field-problem.tsx';

interface OptionFieldsProps {
  options: PublishOptions;
  problems: readonly PublishProblem[];
  onChange: (options: Partial<PublishOptions>) => void;
}

type TextOption = Exclude<
  { [K in keyof PublishOptions]: PublishOptions[K] extends string ? K : never }[keyof PublishOptions],
  'rollup'
>;
type SequenceOption = 'expectedLastSequence' | 'expectedLastSubjectSequence';

const ROLLUPS = [
  { id: 'none', label: 'Keep older messages' },
  { id: 'sub', label: 'Replace all messages on this subject' },
  { id: 'all', label: 'Replace all messages in the stream' },
] as const;

/**
 * The fields for a message's JetStream publish options: conditions that the server checks before it stores the message,
 * and options for how it is stored.
 */
export function OptionFields({ options, problems, onChange }: OptionFieldsProps) {
  const used = Object.entries(options).filter(([name, value]) => value !== NO_OPTIONS[name as keyof PublishOptions]);
  const [isOpen, setOpen] = useState(used.length > 0);
  const text = (field: TextOption, label: string, placeholder: string) => (
    <Row label={label} problems={problems} field={`options.${field}`}>
      {(ids) => (
        <Input
          {...ids}
          mono
          placeholder={placeholder}
          value={options[field]}
          onChange={(value) => onChange({ [field]: value })}
        />
      )}
    </Row>
  );
  const sequence = (field: SequenceOption, label: string) => (
    <Row label={label} problems={problems} field={`options.${field}`}>
      {(ids) => (
        <Input
          {...ids}
          mono
          inputMode="numeric"
          placeholder="any"
          value={options[field] === null ? '' : String(options[field])}
          onChange={(value) => {
            const digits = value.replaceAll(/\D/g, '').slice(0, 15);
            onChange({ [field]: digits === '' ? null : Number(digits) });
          }}
        />
      )}
    </Row>
  );
  return (
    <details className={styles.options} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>JetStream options{used.length > 0 && `, ${used.length} set`}</summary>
      <div className={styles.grid}>
        {text('messageId', 'Message id', 'none')}
        {sequence('expectedLastSubjectSequence', 'Expect last seq on subject')}
        {text('expectedLastSubject', 'On subjects', 'the message’s subject')}
        {sequence('expectedLastSequence', 'Expect last seq')}
        {text('expectedLastMessageId', 'Expect last message id', 'any')}
        {text('expectedStream', 'Expect stream', 'any')}
        {text('ttl', 'Time to live', 'none: 90s, 3600, never')}
        {text('schedule', 'Schedule', 'none: @every 30s')}
        {text('scheduleTarget', 'Schedule target', 'a subject of the stream')}
        {text('scheduleTtl', 'Schedule TTL', 'none')}
        {text('increment', 'Counter', 'none: +1')}
        <Row label="Rollup" problems={problems} field="options.rollup">
          {() => (
            <Select
              label="Rollup"
              options={ROLLUPS}
              value={options.rollup === '' ? 'none' : options.rollup}
              onChange={(rollup) => onChange({ rollup: rollup === 'none' ? '' : rollup })}
            />
          )}
        </Row>
      </div>
    </details>
  );
}

interface RowProps {
  label: string;
  problems: readonly PublishProblem[];
  field: string;
  children: (ids: { 'aria-labelledby': string; 'aria-describedby': string; 'aria-invalid': boolean }) => ReactNode;
}

function Row({ label, problems, field, children }: RowProps) {
  const id = useId();
  const ids = { 'aria-labelledby': `${id}l`, 'aria-describedby': `${id}p`, 'aria-invalid': isWrong(problems, field) };
  return (
    <>
      <span id={`${id}l`}>{label}</span>
      {children(ids)}
      {problems.some((problem) => problem.field === field) && (
        <div className={styles.wide}>
          <FieldProblem problems={problems} field={field} id={`${id}p`} />
        </div>
      )}
    </>
  );
}
