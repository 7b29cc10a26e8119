import { CONNECTION_COLOURS, type ConnectionColour } from '#basics/nats/connection.ts';
import type { FieldIds } from '#renderer/ui/Field.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { TargetDot } from './TargetDot.tsx';

interface ColourSelectProps extends FieldIds {
  value: ConnectionColour | null;
  onChange: (value: ConnectionColour | null) => void;
}

const OPTIONS = ([null, ...CONNECTION_COLOURS] as const).map((colour) => {
  const label = colour === null ? 'None' : `${colour[0]?.toUpperCase()}${colour.slice(1)}`;
  const content = (
    <span className="line">
      <TargetDot colour={colour} />
      {label}
    </span>
  );
  return { id: colour ?? ('none' as const), label, content };
});

/** A dropdown for a connection's colour, which marks every window that shows this connection. */
export function ColourSelect({ value, onChange, 'aria-invalid': _, ...ids }: ColourSelectProps) {
  return (
    <Select
      {...ids}
      label="Colour"
      options={OPTIONS}
      value={value ?? 'none'}
      onChange={(id) => onChange(id === 'none' ? null : id)}
    />
  );
}
