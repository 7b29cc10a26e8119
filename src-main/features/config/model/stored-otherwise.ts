import type { ConfigField } from '#basics/nats/config-field.ts';
import { isSameSetting } from './config-diff.ts';
import { shownValue } from './shown-value.ts';

type Config = Readonly<Record<string, unknown>>;

/** A sentence for each field that the server has accepted, but has given another value than was asked for. */
export function storedOtherwise(
  fields: readonly ConfigField<string, string>[],
  asked: Config,
  stored: Config,
): string[] {
  return fields.flatMap((field) => {
    const [wanted, has] = [asked[field.name], stored[field.name]];
    const meaning = (value: unknown) => (value && value !== field.unlimited ? value : null);
    if (wanted === undefined || wanted === null || isSameSetting(meaning(wanted), meaning(has))) return [];
    return `The server has set ${field.name} to ${shownValue(field, has)}, and not to ${shownValue(field, wanted)}.`;
  });
}
