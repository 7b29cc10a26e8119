import { useState, type ComponentProps } from 'react';
import { TextArea } from '#renderer/ui/TextArea.tsx';

interface LinesInputProps extends Omit<ComponentProps<typeof TextArea>, 'value' | 'onChange' | 'placeholder'> {
  value: readonly string[];
  placeholder?: string | undefined;
  onChange: (lines: string[]) => void;
}

/** An input for a list of strings, one per line. Blank lines stay visible but are not part of the value. */
export function LinesInput({ value, onChange, placeholder, ...rest }: LinesInputProps) {
  const [typed, setTyped] = useState(value.join('\n'));
  const shown = same(linesOf(typed), value) ? typed : value.join('\n');
  return (
    <TextArea
      {...rest}
      placeholder={placeholder}
      rows={Math.min(8, Math.max(2, shown.split('\n').length + 1))}
      value={shown}
      onChange={(text) => {
        setTyped(text);
        onChange(linesOf(text));
      }}
    />
  );
}

function linesOf(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
}

function same(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((line, index) => line === b[index]);
}
