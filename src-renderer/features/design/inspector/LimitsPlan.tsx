import { writeBytes } from '#basics/text/bytes.ts';
import type { Design } from '#features/design/model/document.ts';
import { setField } from '#features/design/model/edit/items.ts';
import { USUAL_LIMITS, type LimitName } from '#features/design/model/lint/limits.ts';
import { count } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { useDesign } from '../document/design-state.ts';
import { limitFrom } from './limit-text.ts';
import { ValueField } from './ValueField.tsx';

const FIELDS: readonly { name: LimitName; label: string; help: string }[] = [
  { name: 'max_payload', label: 'Payload', help: 'Maximum size, like max_payload of the server.' },
  { name: 'min_tokens', label: 'Minimum tokens', help: 'Per subject.' },
  { name: 'max_tokens', label: 'Maximum tokens', help: 'Per subject.' },
  { name: 'distinct', label: 'Subjects', help: 'Maximum number of different subjects in a stream.' },
];

/** Edits the limits against which the linter checks the design. An empty field uses the default limit. */
export function LimitsPlan({ limits }: { limits: Design['limits'] }) {
  const take = (name: LimitName) => (text: string) => {
    const read = limitFrom(name, text);
    if ('wrong' in read) return read.wrong;
    const { [name]: _before, ...others } = limits ?? {};
    const next = read.value === null ? others : { ...others, [name]: read.value };
    useDesign.getState().change(setField('limits', Object.keys(next).length > 0 ? next : undefined));
    return null;
  };
  const shown = (name: LimitName, value: number) => (name === 'max_payload' ? writeBytes(value) : count(value));
  return (
    <Section title="Limits">
      {FIELDS.map(({ name, label, help }) => (
        <ValueField
          key={name}
          label={label}
          isMono
          value={limits?.[name] === undefined ? '' : shown(name, limits[name])}
          placeholder={shown(name, USUAL_LIMITS[name])}
          help={help}
          onTake={take(name)}
        />
      ))}
    </Section>
  );
}
