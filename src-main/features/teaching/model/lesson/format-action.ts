import { formatExactLength } from '#basics/text/elapsed.ts';
import { formatServer } from '#broker/cluster/server/model/server-version.ts';
import { SITUATIONS } from '#broker/observe/verdict/model/situations.ts';
import type { LessonAction } from './action.ts';
import { leavesOf } from './condition.ts';
import { formatGroup, formatNode, formatReading } from './format-reading.ts';
import { LESSON_DESIGN } from './names.ts';

/** An action as a sentence without its full stop: "Create stream LAB_ORDERS, 3 replicas, on lab.orders.>". */
export function describeAction(action: LessonAction): string {
  switch (action.do) {
    case 'stream.create':
      return `Create stream ${action.stream}, ${action.replicas === 1 ? '1 replica' : `${action.replicas} replicas`}, on ${action.subjects.join(', ')}`;
    case 'stream.scale':
      return `Give ${action.stream} ${action.replicas === 1 ? '1 replica' : `${action.replicas} replicas`}`;
    case 'stream.remove':
      return `Delete stream ${action.stream}`;
    case 'stream.purge':
      return `Purge stream ${action.stream}`;
    case 'consumer.create':
      return `Create ${action.durable ? 'durable' : 'ephemeral'} consumer ${action.consumer} on ${action.stream}`;
    case 'consumer.remove':
      return `Delete consumer ${action.consumer} of ${action.stream}`;
    case 'consumer.pause':
      return `Pause consumer ${action.consumer} of ${action.stream}`;
    case 'consumer.resume':
      return `Resume consumer ${action.consumer} of ${action.stream}`;
    case 'pull':
      return `Pull ${messages(action.count)} by ${action.consumer}, ${ANSWERS[action.answer]}${formatDelay(action.delay)}`;
    case 'answer':
      return `For the delivered messages of ${action.consumer}: ${ANSWERS[action.answer]}${formatDelay(action.delay)}`;
    case 'publish': {
      if (action.how === 'request')
        return `Send ${action.count === 1 ? 'a request' : `${action.count} requests`} to ${action.subject}`;
      const how = action.how === 'core' ? ', without asking for an ack' : '';
      const id = action.id === undefined ? '' : `, message id ${action.id}`;
      return `Publish ${messages(action.count)} to ${action.subject}${id}${how}`;
    }
    case 'listen': {
      const { queue, members, subject, answers } = action;
      if (answers !== undefined)
        return `Answer requests on ${subject}${members === 1 ? '' : ` as ${members} members of a queue group`}`;
      if (queue !== undefined) return `Listen to ${subject} as ${members} members of the queue group ${queue}`;
      return members === 1 ? `Listen to ${subject}` : `Listen to ${subject}, ${members} times`;
    }
    case 'silence':
      return 'Stop listening';
    case 'subject.map':
      return `Map ${action.subject} to ${action.to.map(({ subject, weight }) => `${subject}${weight === undefined ? '' : ` (${weight} %)`}`).join(' and ')}`;
    case 'load.start':
      return `Publish load: ${action.rate} messages per second to ${action.stream}`;
    case 'load.stop':
      return 'Stop the publish load';
    case 'bucket.create':
      return `Create bucket ${action.bucket}, history ${action.history}${action.ttl === undefined ? '' : `, TTL ${formatExactLength(action.ttl)}`}`;
    case 'key.put':
      return `Write ${action.key} = ${action.value}${action.only === undefined ? '' : action.only === 'absent' ? ', only if the key does not exist' : ', only if nobody has changed it'}`;
    case 'key.delete':
      return `Delete ${action.key} of ${action.bucket}`;
    case 'node.kill':
      return `Kill −9 of ${formatNode(action.node)}`;
    case 'node.stop':
      return `Stop ${formatNode(action.node)} gracefully`;
    case 'node.start':
      return `Start ${formatNode(action.node)}`;
    case 'node.pause':
      return `Pause ${formatNode(action.node)}`;
    case 'node.resume':
      return `Resume ${formatNode(action.node)}`;
    case 'node.restart':
      return `Restart ${formatNode(action.node)}${formatServer(action.version)}`;
    case 'node.wipe':
      return `Wipe the storage of ${formatNode(action.node)}`;
    case 'node.add':
      return 'Add a node';
    case 'node.evacuate':
      return `Evacuate ${formatNode(action.node)}`;
    case 'node.remove':
      return `Remove ${formatNode(action.node)}`;
    case 'node.replace':
      return `Replace ${formatNode(action.node)}`;
    case 'replica.move':
      return `Move ${action.stream} from ${formatNode(action.from)}${action.to ? ` to ${formatNode(action.to)}` : ''}`;
    case 'replica.setApart':
      return `Put ${action.stream} on a node that ${action.before ? 'can be evacuated' : 'has no only copy of your data'}`;
    case 'leaders.balance':
      return 'Balance the leaders';
    case 'nodes.start':
      return 'Start every node that is down';
    case 'leader.stepDown':
      return `Ask the leader of ${formatGroup(action.group)} to step down`;
    case 'isolate':
      return `Cut ${formatNode(action.node)} from the others${action.clients ? ' and from applications' : ''}`;
    case 'delay':
      return `Delay the links of ${formatNode(action.node)} by ${action.ms} ms`;
    case 'site.cut':
      return `Cut ${action.site} off from the other sites`;
    case 'copy.create':
      return `Copy ${action.stream} to ${action.region} as ${action.copy}`;
    case 'copy.takeOver':
      return `Let ${action.copy} take over`;
    case 'copy.bringOver':
      return `Bring the missing messages over to ${action.copy}`;
    case 'rolling-restart':
      return `Restart the nodes one after the other${formatServer(action.version)}`;
    case 'faults.clear':
      return 'Clear all faults';
    case 'design.create':
      return `Create the empty design ${LESSON_DESIGN}`;
    case 'design.draw':
      return `Draw in ${LESSON_DESIGN}`;
    case 'play.start':
      return `Play ${LESSON_DESIGN}`;
    case 'service.stop':
      return `Stop ${action.service}`;
    case 'service.start':
      return `Start ${action.service}`;
    case 'program.start':
      return `Start the program ${action.program}`;
    case 'program.kill':
      return `Kill the program ${action.program}`;
    case 'program.resume':
      return `Let the program ${action.program} continue`;
    case 'situation':
      return `${action.program}: ${SITUATIONS[action.situation].title}`;
    case 'experiment.run':
      return `Run the experiment ${action.experiment}`;
    case 'pause':
      return `Wait ${formatExactLength(action.for)}`;
    case 'wait':
      return `Wait for: ${leavesOf(action.until).map(formatReading).join(', ')}`;
  }
}

const ANSWERS = {
  ack: 'ack',
  'double-ack': 'ack and wait for the confirmation',
  nak: 'nak',
  progress: 'answer in progress',
  term: 'term',
  none: 'do not answer',
} as const;

function messages(count: number): string {
  return count === 1 ? 'a message' : `${count} messages`;
}

function formatDelay(ms: number | undefined): string {
  return ms === undefined ? '' : `, again after ${formatExactLength(ms)}`;
}
