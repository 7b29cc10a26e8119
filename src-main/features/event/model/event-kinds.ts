import { NODE_OPERATIONS, type NodeAction } from '#broker/cluster/lab/model/node-operations.ts';

/** What all events of one kind have in common. */
export interface EventKindInfo {
  /** The event's icon; `lane` means the icon of its lane. */
  icon: 'lane' | 'check' | 'down' | 'leader' | 'pause' | 'play' | 'send' | 'streams' | 'trash';
  /** Decides which event a caption shows, from 0 to 100: the highest wins, and an event with 0 is never shown. */
  importance: number;
  /**
   * How the event can cause an election; `null` if it cannot.
   *
   * - `leaves`: it removes nodes from their Raft groups.
   * - `partitions`: it separates nodes. Its end counts too, because a follower that was alone returns with a higher
   *   term.
   * - `steps-down`: it asks the leader of a group to step down.
   */
  election: 'leaves' | 'partitions' | 'steps-down' | null;
  /** Whether the event breaks something. It is then drawn hatched. */
  isFault?: boolean;
  /**
   * Set if the event is a job: a long action of the user, such as an import of keys. If the host is killed during a
   * job, its event is closed without an end time.
   */
  isJob?: true;
  /** Set if the event starts every node. */
  startsLab?: true;
  /** A heading that replaces the event's title where the timeline shows the event's details. */
  headline?: string;
  /**
   * For the timeline's lanes of publishers and programs: whether the event is the time in which a client ran (`run`),
   * or a period in which it got no acks (`gap`).
   */
  traffic?: 'run' | 'gap';
  /**
   * How the history's report of changes lists the event: as a change of the whole lab, as a change of data, or as a
   * fault.
   */
  inHistory?: 'lab' | 'data' | 'fault';
}

const PLAIN: EventKindInfo = { icon: 'lane', importance: 30, election: null };
const JOB: EventKindInfo = { ...PLAIN, isJob: true };
const LAB: EventKindInfo = { icon: 'lane', importance: 60, election: null };
const MEMBERS: EventKindInfo = { icon: 'lane', importance: 80, election: null, inHistory: 'lab' };
const FAULT: EventKindInfo = { icon: 'lane', importance: 70, election: null, isFault: true, inHistory: 'fault' };

/** The properties of each kind of event. The keys are stored in timelines and recordings, so they must never change. */
const EVENT_KINDS = {
  // The lab.
  'lab.start': { ...LAB, startsLab: true, inHistory: 'lab' },
  'lab.ready': LAB,
  'lab.failed': { ...LAB, importance: 75, inHistory: 'lab' },
  'lab.stop': { ...LAB, isFault: true, inHistory: 'lab' },
  'lab.reset': { ...LAB, isFault: true, startsLab: true, inHistory: 'lab' },
  'lab.resize': { ...LAB, startsLab: true, inHistory: 'lab' },
  'lab.setPersistence': { ...LAB, startsLab: true, inHistory: 'lab' },
  'lab.writeOwnConfig': { ...LAB, inHistory: 'lab' },
  'listener.write': { ...LAB, inHistory: 'lab' },
  'labState.save': LAB,
  'labState.restore': { ...LAB, inHistory: 'lab' },
  'labState.make': { ...LAB, inHistory: 'lab' },
  'access.write': { ...PLAIN, inHistory: 'lab' },
  'access.restart': { ...PLAIN, startsLab: true, inHistory: 'lab' },
  'limits.write': { ...PLAIN, inHistory: 'lab' },
  'login.refused': PLAIN,
  'recovery.takeOver': PLAIN,
  'computer.slept': { ...PLAIN, icon: 'pause', inHistory: 'lab' },
  'host.standstill': { ...PLAIN, icon: 'pause', inHistory: 'lab' },

  // Changes of the cluster's members.
  'member.add': MEMBERS,
  'member.evacuate': { ...MEMBERS, election: 'leaves' },
  'member.remove': { ...MEMBERS, election: 'leaves', icon: 'trash' },
  'member.replace': { ...MEMBERS, election: 'leaves' },
  'member.move': { ...MEMBERS, election: 'leaves' },
  'member.balance': { ...MEMBERS, election: 'steps-down', icon: 'leader' },

  // Actions on a node, and what its process does.
  'node.start': { ...nodeAction('start'), icon: 'play' },
  'node.stop': nodeAction('stop'),
  'node.kill': { ...nodeAction('kill'), importance: 90 },
  'node.pause': nodeAction('pause'),
  'node.resume': { ...nodeAction('resume'), icon: 'play' },
  'node.lameDuck': nodeAction('lame-duck'),
  'node.restart': nodeAction('restart'),
  'node.wipe': { ...nodeAction('wipe'), icon: 'trash' },
  'node.starting': { ...PLAIN, importance: 0 },
  'node.ready': { ...PLAIN, icon: 'check', importance: 70 },
  'node.stopped': { ...PLAIN, importance: 70 },
  'node.crashed': { icon: 'down', importance: 90, election: 'leaves' },

  // Raft groups.
  'raft.stepDown': { icon: 'leader', importance: 60, election: 'steps-down' },
  'leader.elected': { icon: 'leader', importance: 80, election: null, headline: 'Leader elected' },
  'replicas.moved': { ...PLAIN, icon: 'streams', importance: 0 },
  'quorum.lost': { icon: 'down', importance: 100, election: null, headline: 'Quorum lost' },
  'quorum.regained': { icon: 'check', importance: 80, election: null, headline: 'Quorum regained' },

  // Streams, consumers and buckets.
  'stream.create': { ...PLAIN, icon: 'streams' },
  'stream.update': PLAIN,
  'stream.purge': { ...PLAIN, inHistory: 'data' },
  'stream.seal': PLAIN,
  'stream.restore': JOB,
  'stream.remove': { ...PLAIN, icon: 'trash' },
  'message.remove': PLAIN,
  'consumer.create': PLAIN,
  'consumer.update': PLAIN,
  'consumer.remove': PLAIN,
  'consumer.pause': PLAIN,
  'consumer.resume': PLAIN,
  'consumer.reset': { ...PLAIN, inHistory: 'data' },
  'consumer.unpin': PLAIN,
  'kv.import': JOB,
  'kv.copy': JOB,
  'kv.move': JOB,
  'kv.delete': JOB,
  'kv.purge': JOB,
  'kv.markers': JOB,

  // Clients.
  'load.run': { icon: 'send', importance: 0, election: null, traffic: 'run' },
  'publish.gap': { icon: 'send', importance: 75, election: null, traffic: 'gap' },
  'program.run': { ...PLAIN, traffic: 'run' },
  'program.gap': { ...PLAIN, traffic: 'gap' },
  'program.debug': { ...PLAIN, icon: 'pause' },
  'program.again': { ...PLAIN, icon: 'send' },
  'assistant.publish': PLAIN,
  'assistant.key': PLAIN,
  'assistant.object': PLAIN,
  'assistant.run': PLAIN,
  'assistant.clear': PLAIN,
  /** In the replay of an experiment: a step that disturbs one of its clients. */
  client: PLAIN,

  // Faults. A fault of one node's process is recorded under the kind of the equivalent node action, so its entry here
  // exists only to make the table complete.
  'fault.node.kill': { ...FAULT, election: 'leaves' },
  'fault.node.stop': { ...FAULT, election: 'leaves' },
  'fault.node.pause': { ...FAULT, election: 'leaves' },
  'fault.node.lame-duck': { ...FAULT, election: 'leaves' },
  'fault.node.restart': { ...FAULT, election: 'leaves' },
  'fault.cluster.kill-all': { ...FAULT, election: 'leaves' },
  'fault.cluster.rolling-restart': { ...FAULT, election: 'leaves' },
  'fault.link.cut': { ...FAULT, election: 'partitions' },
  'fault.link.black-hole': { ...FAULT, election: 'partitions' },
  'fault.link.hold': { ...FAULT, election: 'partitions' },
  'fault.split': { ...FAULT, election: 'partitions' },
  'fault.split.hub': { ...FAULT, election: 'partitions' },
  'fault.link.latency': FAULT,
  'fault.link.bandwidth': FAULT,
  'fault.link.slow-close': FAULT,
  'fault.link.slice': FAULT,
  'fault.storage.limit': { ...FAULT, election: 'leaves' },
  'fault.storage.wipe': FAULT,
  'fault.storage.damage': FAULT,
  'fault.storage.copy': FAULT,
  'fault.storage.roll-back': FAULT,
  // A step-down has no `inHistory`, because the history shows the election that follows instead.
  'fault.leader.step-down': { icon: 'lane', importance: 70, election: 'steps-down', isFault: true },
  'fault.consumer.silent': FAULT,
  'fault.consumer.nak': FAULT,
  'fault.consumer.crash': FAULT,
  'fault.consumer.slow': FAULT,
  'fault.consumer.poison': FAULT,
  'fault.program.cut': FAULT,
  'fault.program.delay-ack': FAULT,
  'fault.program.lose-ack': FAULT,
  'fault.program.lose-delivery': FAULT,
  'fault.program.lose-delivery-ack': FAULT,
  'fault.program.lose-publish': FAULT,
  'fault.program.refuse': FAULT,
  'fault.program.slow-delivery': FAULT,

  advisory: PLAIN,
  /** The entry that is used for every kind that this version does not know. */
  other: PLAIN,
} satisfies Record<string, EventKindInfo>;

/**
 * The kind of a timeline event. An event that another Jetlab version stored can have a kind outside this type. It keeps
 * that kind at run time, so that it is printed and saved unchanged, but it is treated as `other`.
 */
export type EventKind = keyof typeof EVENT_KINDS;

/** Returns the properties of a kind of event, or those of `other` if this version does not know the kind. */
export function kindInfo(kind: EventKind): EventKindInfo {
  return EVENT_KINDS[Object.hasOwn(EVENT_KINDS, kind) ? kind : 'other'];
}

function nodeAction(action: NodeAction): EventKindInfo {
  const { leavesGroups, isFault } = NODE_OPERATIONS[action];
  return { icon: 'lane', importance: 70, election: leavesGroups ? 'leaves' : null, isFault };
}
