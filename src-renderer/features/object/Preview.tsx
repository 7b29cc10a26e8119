import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { PayloadView } from '#renderer/features/message/payload/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { base64Of, bytesOf } from '#renderer/ui/base64.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { imageType, MAX_IMAGE_BYTES } from './image-type.ts';
import styles from './ObjectInspector.module.css';

/** How much to read for a preview. */
const STEP_BYTES = 32 * 1024;

interface Part {
  base64: string;
  /** The object that the bytes were read from. For a link, this is the link's target. */
  entry: ObjectEntry;
}

/**
 * Previews the first bytes of an object, or a chosen range. Images are drawn only in formats that cannot contain
 * scripts.
 */
export function Preview({ bucket, entry }: { bucket: string; entry: ObjectEntry }) {
  const host = useHost();
  const [offset, setOffset] = useState(0);
  const [part, setPart] = useState<Part | null>(null);
  const [image, setImage] = useState<string | null>(null);
  const [error, setError] = useState<ErrorData | null>(null);
  const { name } = entry;

  useEffect(() => {
    let isOpen = true;
    const read = async () => {
      const found = await host.call('object.range', { bucket, name, offset, length: STEP_BYTES });
      if (!isOpen) return;
      setPart(found);
      setError(null);
      const type = offset === 0 ? imageType(bytesOf(found.base64)) : null;
      if (type === null || found.entry.size > MAX_IMAGE_BYTES) return setImage(null);
      const whole = await wholeOf(found, (at) =>
        host.call('object.range', { bucket, name, offset: at, length: 1_048_576 }),
      );
      if (isOpen) setImage(`data:${type};base64,${whole}`);
    };
    read().catch((thrown: unknown) => isOpen && setError(toErrorData(thrown, 'object.range')));
    return () => {
      isOpen = false;
    };
  }, [host, bucket, name, offset]);

  if (error) {
    return (
      <Section title="Preview">
        <ErrorNote error={error} />
      </Section>
    );
  }
  if (!part) {
    return (
      <Section title="Preview">
        <Skeleton />
        <Skeleton width="60%" />
      </Section>
    );
  }
  const { size } = part.entry;
  if (size === 0) {
    return (
      <Section title="Preview">
        <p className="text-2 fs-12">This object is empty.</p>
      </Section>
    );
  }
  const isPart = size > STEP_BYTES && image === null;
  const end = Math.min(size, offset + STEP_BYTES);
  return (
    <Section title="Preview" end={isPart ? `bytes ${count(offset)} to ${count(end)} of ${count(size)}` : bytes(size)}>
      {image ? (
        <img src={image} alt={name} className={styles.image} onError={() => setImage(null)} />
      ) : (
        <div className={styles.preview}>
          <PayloadView
            source={{ at: 'inline', base64: part.base64 }}
            label={`Preview of ${name}`}
            fileName={name.split('/').at(-1) || 'object'}
            scope={`bucket ${bucket}`}
            title={isPart ? 'Part' : 'Whole object'}
          />
        </div>
      )}
      {isPart && (
        <p className={styles.legend}>
          <Button size="sm" isDisabled={offset === 0} onPress={() => setOffset(Math.max(0, offset - STEP_BYTES))}>
            Previous part
          </Button>
          <Button size="sm" isDisabled={end >= size} onPress={() => setOffset(end)}>
            Next part
          </Button>
          <Button
            size="sm"
            isDisabled={end >= size}
            onPress={() => setOffset(Math.max(0, Math.floor((size - 1) / STEP_BYTES) * STEP_BYTES))}
          >
            Last part
          </Button>
        </p>
      )}
    </Section>
  );
}

/** Reads a small object completely, and returns its bytes as base64. */
async function wholeOf(first: Part, read: (at: number) => Promise<Part>): Promise<string> {
  const { size } = first.entry;
  if (size <= STEP_BYTES) return first.base64;
  const parts: Uint8Array[] = [];
  for (let at = 0; at < size; at += 1_048_576) parts.push(bytesOf((await read(at)).base64));
  const all = new Uint8Array(size);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return base64Of(all);
}
