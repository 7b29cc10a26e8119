import { formatShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { operationOfEvent, type NodeOperation } from '#broker/cluster/lab/model/node-operations.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import type { TimelineAction } from '#features/event/service/with-timeline.ts';

const DONE = {
  'stream.create': 'created',
  'stream.update': 'changed',
  'stream.purge': 'purged',
  'stream.seal': 'sealed',
  'stream.restore': 'restored',
  'stream.remove': 'deleted',
  'consumer.create': 'created',
  'consumer.update': 'changed',
  'consumer.remove': 'deleted',
  'consumer.pause': 'paused',
  'consumer.resume': 'resumed',
  'consumer.reset': 'reset',
  'consumer.unpin': 'unpinned',
};

export interface ActionLabels {
  title: string;
  text: string;
}

/** Returns the title and the text for an operation on a node: "n1 killed", "n1 was killed with SIGKILL by you." */
export function describeNodeOperation({ title, didHow }: NodeOperation, node: NodeName, by: Actor): ActionLabels {
  return { title: `${node} ${title}`, text: `${node} ${didHow}${formatByActor(by)}.` };
}

/** Returns the title and the text of the timeline event for an action. */
export function formatAction(action: TimelineAction, groupLabel: (id: string) => string): ActionLabels {
  const by = formatByActor(action.by);
  switch (action.kind) {
    case 'lab.start':
      return { title: 'Start all', text: `Every node that was down was started${by}.` };
    case 'lab.stop':
      return { title: 'Lab stopped', text: `The lab was stopped${by}.` };
    case 'lab.reset':
      return { title: 'Lab reset', text: `All data of the lab was deleted${by}. Then the lab was started again.` };
    case 'lab.writeOwnConfig':
      return { title: 'Configuration changed', text: `The configuration of the servers was changed${by}.` };
    case 'listener.write':
      return { title: 'Listeners changed', text: `The listeners were changed${by}. ${action.changes.join('. ')}.` };
    case 'limits.write':
      return { title: 'Limits changed', text: `The limits of the lab were changed${by}.` };
    case 'access.write':
    case 'access.restart': {
      const again = action.kind === 'access.restart' ? ' The lab was started again for it.' : '';
      return { title: 'Logins changed', text: `The logins of the lab were changed${by}.${again}` };
    }
    case 'lab.resize': {
      const nodes = formatShape(action.size);
      return { title: `Lab of ${nodes}`, text: `The lab was changed to ${nodes}${by}.` };
    }
    case 'recovery.takeOver': {
      const { copy, stream } = action;
      return { title: `${copy} takes over`, text: `${copy} took over the subjects of ${stream}${by}.` };
    }
    case 'lab.setPersistence': {
      const kind = action.persistence === 'ephemeral' ? 'ephemeral' : 'persistent';
      return { title: `Store ${kind}`, text: `The lab was switched to ${kind} storage${by}.` };
    }
    case 'labState.save':
      return { title: 'Lab saved', text: `The state of the lab was saved as “${action.name}”${by}.` };
    case 'labState.restore':
      return { title: 'Lab restored', text: `The state “${action.name}” was restored${by}.` };
    case 'labState.make':
      return { title: 'Lab filled', text: `The data of the lab was replaced with “${action.name}”${by}.` };
    case 'stream.create':
    case 'stream.update':
    case 'stream.purge':
    case 'stream.seal':
    case 'stream.restore':
    case 'stream.remove': {
      const done = `${DONE[action.kind]}${action.part ? ` ${action.part}` : ''}`;
      return { title: `${action.stream} ${done}`, text: `Stream ${action.stream} was ${done}${by}.` };
    }
    case 'message.remove': {
      const how = action.secure ? 'deleted and its bytes overwritten' : 'deleted';
      return {
        title: `${action.stream} ${action.seq} deleted`,
        text: `Message ${action.seq} of ${action.stream} was ${how}${by}. You cannot undo this.`,
      };
    }
    case 'consumer.create':
    case 'consumer.update':
    case 'consumer.remove':
    case 'consumer.pause':
    case 'consumer.resume':
    case 'consumer.reset':
    case 'consumer.unpin': {
      const done = DONE[action.kind];
      const name = `${action.stream} > ${action.consumer}`;
      return { title: `${action.consumer} ${done}`, text: `Consumer ${name} was ${done}${by}.` };
    }
    case 'raft.stepDown': {
      const group = groupLabel(action.group);
      const leader = action.from ?? 'The leader';
      const wish = action.preferred === null ? '' : ` in favour of ${action.preferred}`;
      return {
        title: `${group} stepdown`,
        text: `${leader} was asked to step down as leader of ${group}${wish}${by}.`,
      };
    }
    default: {
      return describeNodeOperation(operationOfEvent(action.kind), action.node, action.by);
    }
  }
}
