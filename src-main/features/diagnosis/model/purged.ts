import type { StreamContext } from './background.ts';
import { command } from './format.ts';
import type { Rule } from './rule.ts';
import { risksOfUndo } from './undo-snapshot.ts';

/** Finds a purge that Jetlab can undo. */
export const purged: Rule<StreamContext> = {
  code: 'stream.purged',
  isAside: true,
  judge({ flow, background }) {
    const purge = background?.undoablePurge;
    if (!flow || purge?.snapshot === undefined) return null;
    const { name } = flow.config;
    const text = [
      'If that was a mistake, go back to the snapshot. That deletes all messages, acks, consumers and edits of the time since',
      'The purged messages come back',
      ...risksOfUndo(flow.config, 1),
    ].join('. ');
    return {
      severity: 'info',
      cause: `Jetlab has purged ${name}, and has a snapshot from before.`,
      since: purge.at,
      evidence: [],
      effect: 'What was purged counts as gone.',
      ways: [command(text, 'undo', purge.snapshot, '--replace', '--confirm', name)],
    };
  },
};
