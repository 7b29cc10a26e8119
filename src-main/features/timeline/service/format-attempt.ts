import { formatShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Job, TimelineAction } from '#features/event/service/with-timeline.ts';

const NOUNS = {
  'node.start': 'Start',
  'node.stop': 'Stop',
  'node.resume': 'Resumption',
  'node.wipe': 'Wipe',
  'stream.create': 'Creation',
  'stream.update': 'Change',
  'stream.purge': 'Purge',
  'stream.seal': 'Sealing',
  'stream.restore': 'Restore',
  'stream.remove': 'Deletion',
  'consumer.create': 'Creation',
  'consumer.update': 'Change',
  'consumer.remove': 'Deletion',
  'consumer.pause': 'Pause',
  'consumer.resume': 'Resumption',
  'consumer.reset': 'Reset',
  'consumer.unpin': 'Unpinning',
};

/** Names an action without saying that it has succeeded: "Deletion of stream ORDERS". */
export function formatAttempt(action: TimelineAction): string {
  switch (action.kind) {
    case 'lab.start':
      return 'Start of all nodes';
    case 'lab.stop':
      return 'Stop of the lab';
    case 'lab.reset':
      return 'Reset of the lab';
    case 'lab.writeOwnConfig':
      return 'Change of the configuration';
    case 'listener.write':
      return 'Change of the listeners';
    case 'limits.write':
      return 'Change of the limits';
    case 'access.write':
    case 'access.restart':
      return 'Change of the logins';
    case 'lab.resize':
      return `Change to ${formatShape(action.size)}`;
    case 'recovery.takeOver':
      return `Takeover of ${action.stream} by ${action.copy}`;
    case 'lab.setPersistence':
      return `Switch to ${action.persistence} storage`;
    case 'labState.save':
      return `Saving of the state “${action.name}”`;
    case 'labState.restore':
      return `Restore of the state “${action.name}”`;
    case 'labState.make':
      return `Loading of “${action.name}”`;
    case 'message.remove':
      return `Deletion of message ${action.seq} of ${action.stream}`;
    case 'raft.stepDown':
      return `Stepdown in ${action.group}`;
    default: {
      if ('node' in action) return `${NOUNS[action.kind]} of ${action.node}`;
      const what = 'consumer' in action ? `consumer ${action.stream} > ${action.consumer}` : `stream ${action.stream}`;
      return `${NOUNS[action.kind]} of ${what}`;
    }
  }
}

/** The first sentence of the notice about an interrupted action or job. */
export function formatInterrupted(attempt: string): string {
  return `Jetlab stopped during the ${attempt.charAt(0).toLowerCase()}${attempt.slice(1)}.`;
}

/** Tells the user in which state an interrupted action may have left things, and what to do about it. */
export function formatUnknownResult(kind: string): string {
  switch (kind) {
    case 'lab.reset':
      return 'The data may be deleted only in part. For an empty lab, reset it again.';
    case 'node.wipe':
      return 'The data of the node may be deleted only in part. Wipe it again.';
    case 'labState.save':
      return 'The lab is unchanged. If the state is not on the list, save it again.';
    case 'recovery.takeOver':
      return 'The subjects and consumers may have moved only in part. Check both streams.';
    default:
      return 'It may or may not have taken effect. Check the result before you try again.';
  }
}

/**
 * Returns the notice about an interrupted job; `null` for a restore, which writes its own, more detailed journal entry.
 */
export function formatInterruptedJob({ kind, title }: Job): string | null {
  if (kind === 'stream.restore') return null;
  return `${formatInterrupted(title)} Only a part of the keys may be done. Start it again to finish it.`;
}
