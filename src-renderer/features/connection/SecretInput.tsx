import type { FieldIds } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';

interface SecretInputProps extends FieldIds {
  /** Whether the input has several lines, which the content of a credentials file needs. */
  isLong: boolean;
  value: string;
  onChange: (value: string) => void;
  placeholder?: string;
  autoFocus?: boolean;
}

/** An input for a password, a token or a key. The browser does not save what is typed into it. */
export function SecretInput({ isLong, ...rest }: SecretInputProps) {
  return isLong ? (
    <TextArea {...rest} rows={5} />
  ) : (
    <Input {...rest} type="password" autoComplete="new-password" mono />
  );
}
