import type { Actor } from '#broker/cluster/lab/model/node.ts';

/** Formats the actor for the end of a sentence: " by you", " from the command line"; empty if the actor is unknown. */
export function formatByActor(by: Actor | null): string {
  switch (by) {
    case 'app':
      return ' by you';
    case 'cli':
      return ' from the command line';
    case 'assistant':
      return ' by the assistant';
    case 'supervisor':
      return ' by Jetlab';
    case 'lesson':
      return ' by the lesson';
    case null:
      return '';
  }
}
