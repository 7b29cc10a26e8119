import type { ReactNode } from 'react';
import type { KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { BucketField } from '#renderer/features/bucket/index.ts';
import { Field, type FieldIds } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import styles from './BucketForm.module.css';
import type { useKvForm } from './use-kv-form.ts';

type BucketFieldsProps = ReturnType<typeof useKvForm> & { others: readonly string[] };

/** The form fields for all options of a bucket. Advice about a value appears below its field. */
export function BucketFields({
  form,
  origin,
  setOrigin,
  republishes,
  setRepublishes,
  canMirror,
  others,
}: BucketFieldsProps) {
  const { draft, typed, isNew } = form;
  const { placement, republish } = draft;
  const row = (name: keyof KvBucketDraft, help: string, hint = '', control?: (ids: FieldIds) => ReactNode) => (
    <>
      <BucketField form={form} name={name} layout="left" help={help} hint={hint} control={control} />
      {form.adviceOf(name).map((text) => (
        <Note key={text} kind="late" className={styles.advice}>
          {text}
        </Note>
      ))}
    </>
  );
  const part = (label: string, help: string, hint: string, text: ReturnType<typeof typed>, error?: string) => (
    <Field label={label} layout="left" help={help} error={error}>
      {(ids) => <Input {...ids} {...text} mono placeholder={hint} />}
    </Field>
  );
  return (
    <>
      <h2 className={styles.heading}>Name</h2>
      {isNew && row('bucket', 'Letters A to Z, digits, - and _.', 'fleet-state')}
      {row('description', '', 'Description')}

      <h2 className={styles.heading}>Limits</h2>
      {row(
        'history',
        'How many revisions the bucket keeps per key, 1 to 64. With 1, you cannot restore a deleted value.',
        '1',
      )}
      {row(
        'ttl',
        'The server removes older values. For example 30s or 24h. Leave empty to keep all values.',
        'no limit',
      )}
      {row(
        'markerTtl',
        'Allows a TTL for single keys. When a key expires, the server stores a marker for this time, so that watchers notice. For example 5m. Leave empty to turn this off.',
        'off',
      )}
      {row('maxValueSize', 'The server refuses larger values. For example 64 KiB.', 'no limit')}
      {row(
        'maxBytes',
        'Size limit per replica. When the bucket is full, the server refuses writes. For example 1 GiB.',
        'no limit',
      )}

      <h2 className={styles.heading}>Storage</h2>
      {row('storage', storageHelp[draft.storage])}
      {row('replicas', 'How many servers store each value.')}
      {row('compression', '', 'Compress with S2')}
      {row(
        'placement',
        'Only servers with all these tags store the bucket. Separate tags with spaces, for example node:n1.',
        'any server',
      )}
      {part(
        'Cluster',
        'Only needed if several clusters are connected. Jetlab’s own lab is one cluster.',
        'any',
        typed(
          'placement',
          placement?.cluster ?? '',
          (text) => ({ cluster: text.trim(), tags: placement?.tags ?? [] }),
          'cluster',
        ),
      )}

      <h2 className={styles.heading}>Origin of keys</h2>
      <Field label="Origin" layout="left" help={originHelp[origin]}>
        {() => (
          <Segmented
            label="Origin"
            options={origins.map((origin) => ({ ...origin, isDisabled: origin.id === 'mirror' && !canMirror }))}
            value={origin}
            onChange={setOrigin}
          />
        )}
      </Field>
      {origin === 'mirror' &&
        row(
          'mirror',
          others.length > 0 ? `Buckets: ${others.join(', ')}.` : 'There is no other bucket. Create one first.',
          '',
          (ids) => (
            <Input
              {...ids}
              {...typed('mirror', draft.mirror ?? '', (text) => text.trim())}
              mono
              placeholder="fleet-state"
            />
          ),
        )}
      {origin === 'sources' &&
        row('sources', 'One bucket per line. Add a filter to copy only some keys: fleet vehicle.>', '', (ids) => (
          <TextArea
            {...ids}
            {...typed('sources', writeSources(draft.sources), readSources)}
            placeholder="fleet vehicle.>"
          />
        ))}

      <h2 className={styles.heading}>Options</h2>
      {row(
        'allowDirect',
        'Any replica can answer reads. This is faster, but values may be slightly out of date. If off, only the leader answers.',
        'Allow reads from replicas',
      )}
      {row(
        'denyDelete',
        'Nobody can delete single revisions from the history. You cannot turn this off later.',
        'Protect single revisions from deletion',
      )}
      <Field
        label="Republish"
        layout="left"
        help="The server also publishes each change to another subject, for subscribers without KV support."
      >
        {() => (
          <Switch isOn={republishes} onChange={setRepublishes}>
            Republish changes
          </Switch>
        )}
      </Field>
      {republish && (
        <>
          {part(
            'From',
            'Subjects of the bucket. Leave empty for all.',
            `$KV.${draft.bucket || 'bucket'}.>`,
            typed('republish', republish.src, (text) => ({ ...republish, src: text.trim() }), 'from'),
          )}
          {part(
            'To',
            'The target subject, for example fleet.changed.>',
            'changed.>',
            typed('republish', republish.dest, (text) => ({ ...republish, dest: text.trim() }), 'to'),
            form.errorOf('republish'),
          )}
          <Field label="Payload" layout="left">
            {() => (
              <Switch
                isOn={republish.headersOnly}
                onChange={(headersOnly) => form.set('republish', { ...republish, headersOnly })}
              >
                Headers only
              </Switch>
            )}
          </Field>
        </>
      )}
      {row('metadata', 'One name = value per line.', 'team = blue')}
    </>
  );
}

function writeSources(sources: KvBucketDraft['sources']): string {
  return sources.map(({ bucket, filter }) => `${bucket} ${filter}`.trim()).join('\n');
}

/** Parses one bucket per line, optionally followed by a filter: `fleet vehicle.>`. */
function readSources(text: string): KvBucketDraft['sources'] {
  return text.split('\n').flatMap((line) => {
    const [bucket = '', filter = ''] = line.trim().split(/\s+/);
    return bucket === '' ? [] : [{ bucket, filter }];
  });
}

const storageHelp = {
  file: 'The data survives a restart of the servers.',
  memory: 'The data is lost when the servers stop.',
};

const origins = [
  { id: 'own', label: 'Writes' },
  { id: 'mirror', label: 'Mirror' },
  { id: 'sources', label: 'Sources' },
] as const;

const originHelp = {
  own: 'Applications write the keys.',
  mirror: 'A read-only copy of one bucket.',
  sources: 'Copies keys from other buckets and also accepts writes.',
};
