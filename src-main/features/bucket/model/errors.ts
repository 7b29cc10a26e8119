import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'revision-conflict': (d: { request: string; expected: number; actual: number | null; serverCode: number }) => ({
    message: `The server refused ${d.request}: ${d.expected === 0 ? 'it already exists' : `revision ${d.expected} is no longer the newest`}${d.actual === null ? '' : `, the newest is ${d.actual}`} (${d.serverCode}).`,
    help: 'Somebody else wrote first. Look at the new value, then decide. Your value was not written.',
  }),
  'value-too-large': (d: { request: string; bytes: number; limit: number | null }) => ({
    message: `The server refused ${d.request}: ${d.bytes} bytes is too much. ${d.limit === null ? 'The bucket has a smaller limit' : `The limit is ${d.limit} bytes`}.`,
    help: 'Store a smaller value, raise the limit of the bucket, or use an object store. Nothing was written.',
  }),
};

/** Creates an error that applies to both key-value buckets and object stores. */
export const bucketError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    bucket: typeof catalogue;
  }
}
