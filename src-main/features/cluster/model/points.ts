/** A named element of a screen (`data-point`) that Jetlab can point at, for example in a step of a lesson. */
interface Point {
  /** How a sentence refers to the element: "the button Kill −9 of n1". */
  words: string;
  /** The screen that shows the element. */
  at: PointLocation;
}

type PointLocation =
  /** Part of every screen: the navigation, the top bar or the timeline. */
  | { on: 'window' }
  /**
   * The route of one screen. The placeholders `:stream`, `:consumer`, `:bucket` and `:key` are replaced by the lesson's
   * first stream, consumer, bucket and key, and `:sequence` by the last sequence of that stream.
   */
  | { on: 'path'; path: string }
  /** The publish drawer, which can be open on any screen. */
  | { on: 'drawer' };

const NODES = ['n1', 'n2', 'n3'] as const;
const LINKS = ['n1-n2', 'n1-n3', 'n2-n3'] as const;

/** The roles by which a lesson step can refer to a node, each with its display text. */
export const NODE_ROLES = {
  /** `leader` and `follower` mean the leader and the first follower of the stream that the lesson step works on. */
  leader: 'the leader',
  follower: 'a follower',
  /** The node that is named in the actions of the lesson step. */
  named: 'the node',
  down: 'a node that is down',
} as const;
export type NodeRole = keyof typeof NODE_ROLES;

/** The elements of a node's card on the screen, each with its label. */
const NODE_PARTS = {
  kill: 'Kill −9',
  stop: 'Stop',
  pause: 'Pause',
  lameDuck: 'Lame duck',
  isolate: 'Isolate',
  start: 'Start',
  wipe: 'Wipe storage',
  menu: 'More',
} as const;

const WINDOW = { on: 'window' } as const;
const DRAWER = { on: 'drawer' } as const;
const on = (path: string): PointLocation => ({ on: 'path', path });

const PLAIN = {
  'rail.cluster': { words: 'Cluster in the rail', at: WINDOW },
  'rail.designer': { words: 'Designer in the rail', at: WINDOW },
  'rail.streams': { words: 'Streams in the rail', at: WINDOW },
  'rail.live': { words: 'Live in the rail', at: WINDOW },
  'rail.kv': { words: 'KV in the rail', at: WINDOW },
  'rail.objects': { words: 'Objects in the rail', at: WINDOW },
  'rail.lab': { words: 'Learn in the rail', at: WINDOW },
  'rail.monitor': { words: 'Monitor in the rail', at: WINDOW },
  'rail.connections': { words: 'Connect in the rail', at: WINDOW },
  'rail.settings': { words: 'Settings in the rail', at: WINDOW },
  'top.health': { words: 'the health of the cluster in the top bar', at: WINDOW },
  'top.search': { words: 'the search in the top bar', at: WINDOW },
  timeline: { words: 'the timeline', at: WINDOW },
  'faults.clearAll': { words: 'the button Clear all in the bar of the screen', at: WINDOW },

  stage: { words: 'the nodes and their links', at: on('/cluster') },
  'cluster.group': { words: 'the choice Show roles for', at: on('/cluster') },
  'cluster.raft': { words: 'the table of Raft groups by node', at: on('/cluster') },
  'cluster.load': { words: 'the panel Publish load', at: on('/cluster') },
  'cluster.programs': { words: 'the list Your programs below the nodes', at: on('/cluster') },
  'cluster.startLoad': { words: 'the button Load', at: on('/cluster') },
  'cluster.menu': { words: 'the menu Cluster', at: on('/cluster') },
  'cluster.split': { words: 'the menu Split', at: on('/cluster') },

  'designer.canvas': { words: 'the canvas of the lesson’s design', at: on('/designer/lab-drawing/system') },
  'designer.play': { words: 'the button Play of the lesson’s design', at: on('/designer/lab-drawing/system') },
  'designer.running': { words: 'the flow of the running programs', at: on('/designer/~running') },

  'streams.new': { words: 'the button for a new stream', at: on('/streams') },
  'streams.list': { words: 'the list of streams', at: on('/streams') },
  'stream.overview': { words: 'the tab Overview of the stream', at: on('/streams/:stream/overview') },
  'stream.messages': { words: 'the tab Messages of the stream', at: on('/streams/:stream/messages') },
  'stream.consumers': { words: 'the tab Consumers of the stream', at: on('/streams/:stream/consumers') },
  'stream.config': { words: 'the tab Config of the stream', at: on('/streams/:stream/config') },
  'stream.replicas': { words: 'the replicas of the stream', at: on('/streams/:stream/overview') },
  'consumers.new': { words: 'the button for a new consumer', at: on('/streams/:stream/consumers') },
  'consumers.list': { words: 'the list of consumers', at: on('/streams/:stream/consumers') },
  'consumer.actions': {
    words: 'the buttons of the consumer',
    at: on('/streams/:stream/consumers/:consumer/overview'),
  },
  'consumers.byHand': {
    words: 'the tab Receive of the consumer',
    at: on('/streams/:stream/consumers/:consumer/by-hand'),
  },
  'deadLetters.list': { words: 'the list of dead letters', at: on('/dead-letters') },

  publish: { words: 'the publish drawer', at: DRAWER },
  'publish.send': { words: 'the button Publish in the drawer', at: DRAWER },
  'live.listen': { words: 'the subjects to listen to', at: on('/live') },
  'live.list': { words: 'the list of messages as they pass', at: on('/live') },
  'live.trace': { words: 'the trace of the newest message', at: on('/live/traces/stream/:stream/:sequence') },
  'live.slowTrace': { words: 'the summary of the slowest message’s trace', at: on('/live/traces') },

  'kv.new': { words: 'the button New bucket', at: on('/kv') },
  'kv.list': { words: 'the list of buckets', at: on('/kv') },
  'kv.keys': { words: 'the keys of the bucket', at: on('/kv/:bucket') },
  'kv.value': { words: 'the value of the key', at: on('/kv/:bucket/:key') },
  'objects.new': { words: 'the button New bucket of objects', at: on('/objects') },
  'monitor.connections': { words: 'the connections of the nodes', at: on('/monitor/connections') },
  'monitor.logs': { words: 'the logs of the nodes', at: on('/monitor/logs') },
  'lease.plain': { words: 'the holders of the lock on a time axis', at: on('/lab/lease/plain') },
  'lease.fenced': { words: 'the holders of the lock and both keys on a time axis', at: on('/lab/lease/fenced') },
  'lab.experiments': { words: 'the tab Experiments of the Learn screen', at: on('/lab/experiments') },
} as const satisfies Record<string, Point>;

type NodeName = (typeof NODES)[number] | NodeRole;

export type PointName =
  | keyof typeof PLAIN
  | `node.${NodeName}`
  | `node.${NodeName}.${keyof typeof NODE_PARTS}`
  | `link.${(typeof LINKS)[number]}`;

const nodeNames = [...NODES.map((node) => [node, node] as const), ...Object.entries(NODE_ROLES)];
const nodePoints = nodeNames.flatMap(([node, name]): [string, Point][] => [
  [`node.${node}`, { words: `the card of ${name}`, at: on('/cluster') }],
  ...Object.entries(NODE_PARTS).map(([part, label]): [string, Point] => [
    `node.${node}.${part}`,
    { words: `the button ${label} of ${name}`, at: on('/cluster') },
  ]),
]);

const linkPoints = LINKS.map((link): [string, Point] => [
  `link.${link}`,
  { words: `the link from ${link.replace('-', ' to ')}`, at: on('/cluster') },
]);

export const POINTS = Object.fromEntries([...Object.entries(PLAIN), ...nodePoints, ...linkPoints]) as Record<
  PointName,
  Point
>;
