import { useState } from 'react';
import { Input } from '#renderer/ui/Input.tsx';

interface ListInputProps {
  label: string;
  placeholder: string;
  values: readonly string[] | undefined;
  /**
   * Called with the new list, or with `undefined` if the input is empty. The server treats a missing list as no
   * restriction.
   */
  onChange: (values: string[] | undefined) => void;
}

/** An input for a comma-separated list of subjects. */
export function ListInput({ label, placeholder, values = [], onChange }: ListInputProps) {
  const [typed, setTyped] = useState('');
  // Show the typed text only while it matches `values`. When a table row above is removed, React reuses this input for
  // another user's list.
  const text = listOf(typed).join() === values.join() ? typed : values.join(', ');
  const change = (next: string) => {
    setTyped(next);
    const list = listOf(next);
    onChange(list.length === 0 ? undefined : list);
  };
  return <Input aria-label={label} placeholder={placeholder} mono size="sm" value={text} onChange={change} />;
}

function listOf(text: string): string[] {
  return text.split(',').flatMap((item) => item.trim() || []);
}
