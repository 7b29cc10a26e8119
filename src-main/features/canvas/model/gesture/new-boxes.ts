import type { Design, PlannedStream, PlannedSubject } from '#features/design/model/document.ts';
import { serviceNames } from '#features/design/model/system/consumer-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { boxesOf, type SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { NEW_RATE, freeName, planned } from '#features/design/model/wiring/new-items.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { branchOf } from '#features/design/model/wiring/patterns.ts';
import { kvStreamConfig, newKvDraft } from '#features/kv/model/kv-config.ts';
import { newObjectBucketDraft, objectStreamConfig } from '#features/object/model/object-bucket.ts';

export function freeServiceName(design: Design, wanted: string): string {
  const taken = serviceNames(design);
  return freeName(wanted, (name) => taken.has(name));
}

/**
 * Creates a subject in the same branch as the box `beside`. If `beside` is `null`, the subject gets a new domain that
 * no stream captures.
 */
export function newSubject(canvas: Canvas, beside: SubjectsBox | null): PlannedSubject {
  const boxes = boxesOf(canvas);
  const isUsed = (word: string): boolean =>
    boxes.get(`domain ${word}`) !== null ||
    [...boxes.stores.colliding(`${word}.>`)].some(({ config }) =>
      config.subjects?.some((own) => own.startsWith(`${word}.`)),
    );
  const [first] = beside?.subjects ?? [];
  const branch = (first && branchOf(first)) ?? freeName('topic', isUsed, '');
  const taken = new Set(canvas.design.subjects.map(({ subject }) => toPattern(subject)));
  return { subject: freeName(`${branch}.event`, (name) => taken.has(toPattern(name))), rate: NEW_RATE };
}

/** Creates the stream of a key-value bucket or an object store, with an unused name and the wizard's defaults. */
export function newBucket({ streams }: Design, kind: 'bucket' | 'object-store'): PlannedStream {
  const configOf = (bucket: string): PlannedStream =>
    planned(
      kind === 'bucket'
        ? kvStreamConfig(newKvDraft({ bucket }))
        : objectStreamConfig({ ...newObjectBucketDraft(), bucket }),
    );
  const isTaken = (bucket: string): boolean => streams.some(({ name }) => name === configOf(bucket).name);
  return configOf(freeName(kind === 'bucket' ? 'bucket' : 'files', isTaken));
}
