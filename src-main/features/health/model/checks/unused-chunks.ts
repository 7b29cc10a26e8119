import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import { describeUnusedChunks, REMOVE_CHUNKS, UPLOAD_MS } from '#features/object/model/unused-chunks.ts';
import { inconclusive, ofStreams, passes, unchecked, type Check } from '../check.ts';

export const unusedChunks: Check = {
  code: 'JETLAB_OBJECT_CHUNKS',
  title: 'Chunks that belong to no object',
  why: 'A client that fails during an upload or a replacement leaves its chunks. They use storage, and no listing shows them.',
  how: 'An object store has chunks under an id that none of its objects has, and was not written for 3 s.',
  severity: 'info',
  judge: ofStreams(({ name, account, config, reportedAt, detail: { state } }, view) => {
    if (bucketKindOf({ ...config, name }) !== 'object') return passes({ 'Object store': false });
    if (state.messages === 0) return passes({ messages: 0 });
    if (account !== undefined) return unchecked('only a login of its own account can read a bucket');
    const unused = view.unusedChunks?.[name];
    if (unused === undefined) return unchecked('the chunks were not counted');
    if (unused.chunks === 0) return passes({ Objects: unused.objects, 'Chunks without an object': 0 });
    if (reportedAt - Date.parse(state.last_ts ?? '') < UPLOAD_MS) return inconclusive('an upload may be running');
    return {
      cause: `${name} has ${describeUnusedChunks(unused)}.`,
      evidence: {
        'Chunks without an object': unused.chunks,
        'Bytes of the objects': unused.objectBytes,
        bytes: state.bytes,
      },
      effect: 'They use storage, and count towards the limits of the bucket.',
      ways: [REMOVE_CHUNKS],
    };
  }),
};
