import type { ReactNode } from 'react';
import { shownValue } from '#features/config/model/shown-value.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { isChanged, own, unknownNames, type AnyField, type Config } from '../config-draft.ts';

interface ConfigFactsProps {
  noun: 'Stream' | 'Consumer';
  config: Config;
  /**
   * All fields that Jetlab knows; used to detect unknown fields. To display only the fields that apply to this stream
   * or consumer, pass that subset as `shown`.
   */
  fields: readonly AnyField[];
  shown?: readonly AnyField[];
  edit: ReactNode;
  /** The CSS class that gives the JSON panel the full width. */
  wide: string | undefined;
}

/** Panels with every field of a configuration as the server has it, defaults included. */
export function ConfigFacts({ noun, config, fields, shown = fields, edit, wide }: ConfigFactsProps) {
  const set = shown.filter((field) => isChanged(field, config));
  const rest = shown.filter((field) => !set.includes(field));
  return (
    <>
      <Panel title="Changed from the server’s defaults" end={edit}>
        <Facts
          rows={[
            ...set.map((field) => [field.label, shownValue(field, own(config, field.name))] as const),
            ...unknownNames(fields, config).map((name) => [name, JSON.stringify(own(config, name))] as const),
          ]}
        />
      </Panel>
      <Panel title="Same as the server’s defaults">
        <Facts
          rows={rest.map(
            (field) => [field.label, shownValue(field, own(config, field.name) ?? field.default)] as const,
          )}
        />
      </Panel>
      <Panel title="JSON" className={wide}>
        <Code label={`${noun} configuration as JSON`} text={JSON.stringify(config, null, 2)} />
      </Panel>
    </>
  );
}
