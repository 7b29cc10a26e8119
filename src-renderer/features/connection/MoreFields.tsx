import { useState } from 'react';
import type { OwnConnection } from '#features/connection/model/own-connection.ts';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import styles from './ConnectionDialog.module.css';

const TEXTS = {
  ca: { label: 'CA file', placeholder: 'the authorities of this computer' },
  cert: { label: 'Client certificate file', placeholder: 'none' },
  key: { label: 'Client key file', placeholder: 'none' },
  domain: { label: 'JetStream domain', placeholder: 'none' },
  apiPrefix: { label: 'JetStream API prefix', placeholder: '$JS.API' },
  inboxPrefix: { label: 'Inbox prefix', placeholder: '_INBOX' },
} as const;

interface MoreFieldsProps {
  own: OwnConnection;
  onChange: (changes: Partial<OwnConnection>) => void;
}

/**
 * The collapsible section with rarely needed connection fields, such as certificates and the JetStream domain. It
 * starts expanded if any of them is set.
 */
export function MoreFields({ own, onChange }: MoreFieldsProps) {
  const fields = Object.entries(TEXTS) as [keyof typeof TEXTS, { label: string; placeholder: string }][];
  const used = fields.filter(([name]) => own[name] !== '').length + (own.tlsFirst ? 1 : 0);
  const [isOpen, setOpen] = useState(used > 0);
  return (
    <details className={styles.more} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Certificates and JetStream{used > 0 && `, ${used} set`}</summary>
      <div className={styles.pair}>
        {fields.map(([name, { label, placeholder }]) => (
          <Field key={name} label={label}>
            {(ids) => (
              <Input
                {...ids}
                mono
                placeholder={placeholder}
                value={own[name]}
                onChange={(value) => onChange({ [name]: value })}
              />
            )}
          </Field>
        ))}
        <Checkbox isOn={own.tlsFirst} onChange={(tlsFirst) => onChange({ tlsFirst })}>
          TLS first: encrypted from the first byte
        </Checkbox>
      </div>
    </details>
  );
}
