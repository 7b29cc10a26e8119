import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatCount } from '#basics/text/count.ts';
import { compactRemedies } from '#features/diagnosis/model/markers.ts';
import { ofStreams, passes, type Check } from '../check.ts';

const MAX_SUBJECTS = 1_000_000;

export const streamSubjects: Check = {
  code: 'JETSTREAM_002',
  title: 'Streams with very many subjects',
  why: 'A server keeps an index of all subjects in memory.',
  how: 'num_subjects is over 1,000,000.',
  severity: 'warning',
  judge: ofStreams(({ name, config, detail: { state } }) => {
    if (state.num_subjects <= MAX_SUBJECTS) return passes({ num_subjects: state.num_subjects });
    return {
      cause: `${name} has ${formatCount(state.num_subjects)} subjects.`,
      evidence: { num_subjects: state.num_subjects },
      effect: 'Its servers need much memory, and consumers with filters are slow.',
      ways: backsBucket({ ...config, name })
        ? [...compactRemedies({ ...config, name }, null), 'Spread new data over several buckets']
        : ['Put what changes with each message into a header', 'Let old messages expire with max_age, read or not'],
    };
  }),
};
