import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'object-not-found': (d: { bucket: string; name: string }) => ({
    message: `There is no object ${d.name} in ${d.bucket}.`,
    help: 'Somebody may have deleted or renamed it. Look at the list of objects.',
  }),
  'object-changed': (d: { bucket: string; name: string; expected: number; found: number }) => ({
    message:
      d.expected === 0
        ? `${d.bucket} already has an object named ${d.name} (revision ${d.found}).`
        : `Somebody else has changed ${d.name} in ${d.bucket} (it has revision ${d.found}, not ${d.expected}).`,
    help:
      d.expected === 0
        ? 'Rename or delete that object first. An upload can also replace it (`jetlab obj put --replace`). Nothing was changed.'
        : 'Look at the new version, then decide again. Your change was not saved.',
  }),
  'object-damaged': (d: { bucket: string; name: string; reason: string }) => ({
    message: `${d.name} in ${d.bucket} is damaged: ${d.reason}.`,
    help: 'Upload the object again. Jetlab deleted the incomplete download.',
  }),
  'object-purged': (d: { bucket: string; name: string }) => ({
    message: `Jetlab cannot restore ${d.name}: ${d.bucket} no longer has its chunks.`,
    help: 'The bucket was purged, or its TTL has removed them. Upload the object again.',
  }),
  'object-link-broken': (d: { name: string; target: string; reason: string }) => ({
    message: `${d.name} is a link to ${d.target}, and Jetlab cannot read that: ${d.reason}.`,
    help: 'Create the link again, or restore its target.',
  }),
  'bucket-sealed': (d: { bucket: string; serverCode: number; description: string }) => ({
    message: `${d.bucket} is sealed: you cannot add, change or delete objects (${d.serverCode}).`,
    help: 'Copy the objects that you need to another bucket.',
  }),
  'field-not-editable': (d: { bucket: string; fields: string[] }) => ({
    message: `You cannot change ${d.fields.join(', ')} of ${d.bucket} after it was created.`,
    help: 'Create another bucket and copy the objects to it. Nothing was changed.',
  }),
  'transfer-unknown': (d: { id: string }) => ({
    message: `There is no transfer ${d.id}.`,
    help: 'It has ended, or the lab was started again. Start a new transfer.',
  }),
  'transfer-cancelled': (d: { name: string }) => ({
    message: `The transfer of ${d.name} was cancelled.`,
    help: 'Jetlab deleted the incomplete object.',
  }),
};

/** Creates an error about object stores. */
export const objectError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    object: typeof catalogue;
  }
}
