import { backsBucket } from '#basics/nats/bucket-stream.ts';
import type { StreamContext } from './background.ts';
import { advice, command } from './format.ts';
import type { Rule } from './rule.ts';
import { risksOfUndo } from './undo-snapshot.ts';

const FOR_BUCKET =
  'If that was a mistake, write the data again. A restore of the snapshot would delete all that was written to the bucket since';

/** Finds a purge that Jetlab can undo. */
export const purged: Rule<StreamContext> = {
  code: 'stream.purged',
  role: 'aside',
  judge({ flow, background }) {
    const purge = background?.undoablePurge;
    if (!flow || purge?.snapshot === undefined) return null;
    const { name } = flow.config;
    const text = [
      'If that was a mistake, restore the snapshot. That deletes what came after the purge: messages, acks, consumers and edits',
      'The purged messages come back',
      ...risksOfUndo(flow.config, flow.second.consumers),
      'A mirror of it, or a stream with it as a source, can then skip or repeat messages',
    ].join('. ');
    return {
      severity: 'info',
      cause: `Jetlab has purged ${name}, and has a snapshot from before.`,
      since: purge.at,
      evidence: [],
      effect: 'What was purged counts as gone.',
      ways: [
        backsBucket(flow.config)
          ? advice(FOR_BUCKET)
          : command(text, 'undo', purge.snapshot, '--replace', '--confirm', name),
      ],
    };
  },
};
