import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { shownValue } from '#features/config/model/shown-value.ts';
import { diffStreamConfig, lossOf } from '#features/config/model/stream/diff.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import type { StreamField } from '#features/config/model/stream/fields/field.ts';
import {
  permanentChanges,
  type PermanentChange,
  type StreamContent,
} from '#features/config/model/stream/permanent-changes.ts';
import { optionNames, type BucketDraft, type BucketKind, type OptionName } from './bucket-kind.ts';

/** One difference between a bucket and its edited options. */
export interface BucketChange<Draft> {
  field: OptionName<Draft>;
  from: string;
  to: string;
  /** Why the server would refuse the change. */
  refused: string | undefined;
  /** The data that the change deletes at once. */
  loses: string | undefined;
}

/** Returns the differences between a bucket and its edited options, in the order of the form. */
export function bucketChanges<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  now: Draft,
  next: Draft,
): BucketChange<Draft>[] {
  const ofStream = diffStreamConfig(kind.streamOf(now), kind.streamOf(next));
  return optionNames(kind)
    .filter((name) => JSON.stringify(now[name]) !== JSON.stringify(next[name]))
    .map((name) => {
      const { fields, loses, effect } = kind.options[name];
      const own = ofStream.filter(({ field }) => fields.some((candidate) => candidate === field));
      const refused = own.find((change) => change.refused !== undefined)?.refused;
      const loss = own.map(lossOf).find((text) => text !== null);
      return {
        field: name,
        from: wordsOf(kind, name, now),
        to: wordsOf(kind, name, next),
        refused,
        loses: refused === undefined ? (effect ?? (loss && (loses?.(next) ?? loss))) : undefined,
      };
    });
}

/**
 * Builds the configuration for an update of the bucket's stream. An update replaces the whole configuration, so this
 * starts from the current one, `stream`, and overwrites only the fields of the options that have changed.
 */
export function updatedStream<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  stream: StreamConfig,
  now: Draft,
  next: Draft,
): StreamConfig {
  const wanted = kind.streamOf(next);
  const fields = bucketChanges(kind, now, next).flatMap(({ field }) => kind.options[field].fields);
  const updated: StreamConfig = { ...stream, ...Object.fromEntries(fields.map((field) => [field, wanted[field]])) };
  const ofServer = Object.entries(stream.metadata ?? {}).filter(([name]) => name.startsWith('_nats.'));
  if (ofServer.length > 0) updated.metadata = { ...Object.fromEntries(ofServer), ...updated.metadata };
  // The server refuses a duplicate window that is longer than the maximum age, so shorten the window.
  const { max_age: age = 0, duplicate_window: window = 0 } = updated;
  return age > 0 && window > age ? { ...updated, duplicate_window: age } : updated;
}

/**
 * Returns the changes that cannot be undone. Each is described in terms of the bucket where possible, otherwise in
 * terms of its stream.
 *
 * @param stream the bucket's stream, as `stream.get` reports it
 * @param nowMs milliseconds since the epoch
 */
export function permanentBucketChanges<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  { config, state }: { config: StreamConfig; state: StreamContent },
  before: Draft,
  after: Draft,
  nowMs: number,
): PermanentChange[] {
  return bucketChanges(kind, before, after).flatMap(({ field, loses }) => {
    const updated = updatedStream(kind, config, before, { ...before, [field]: after[field] });
    return permanentChanges(config, updated, state, nowMs).map((change) => ({ ...change, text: loses ?? change.text }));
  });
}

/** Returns the definition (`StreamField`) of the stream field that stores a bucket option. */
export function streamFieldOf<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  name: OptionName<Draft>,
): StreamField {
  const found = streamFields.find((field) => field.name === kind.options[name].fields[0]);
  if (found === undefined) throw new Error(`The option ${name} has no field in the stream`);
  return found;
}

function wordsOf<Draft extends BucketDraft>(kind: BucketKind<Draft>, name: OptionName<Draft>, draft: Draft): string {
  const { unit } = streamFieldOf(kind, name);
  return (
    kind.options[name].words?.(draft) ?? shownValue({ name, unit: unit === 'choice' ? 'text' : unit }, draft[name])
  );
}
