import { NODE_ACTS } from '#domain/lab/acts.ts';
import { assistant } from './apps/assistant/commands.ts';
import { design } from './apps/design/commands.ts';
import { experiment } from './apps/experiment/commands.ts';
import { project } from './apps/project/commands.ts';
import { teaching } from './apps/teaching/commands.ts';
import { trial } from './apps/trial/commands.ts';
import type { CommandGroup } from './command-group.ts';
import { consumersCommand } from './commands/consumer-list.ts';
import { eventsCommand } from './commands/events.ts';
import { kvCommand } from './commands/kv.ts';
import { publishCommand } from './commands/publish.ts';
import { statusCommand } from './commands/status.ts';
import { streamsCommand } from './commands/stream-list.ts';
import { whyCommand } from './commands/why.ts';

/**
 * The commands of `jetlab` in the order of the help. The ones that are used most are always loaded: together they take less time
 * than one more file.
 */
export const GROUPS: readonly CommandGroup[] = [
  {
    title: 'The lab:',
    commands: {
      'up [options]': [
        'start the lab and keep it running until you press Ctrl C',
        async () => (await import('./commands/up.ts')).upCommand,
      ],
      status: ['show the state of the lab and its nodes', () => statusCommand],
      groups: [
        'show every Raft group by node: leader, followers, and which followers are behind',
        async () => (await import('./commands/groups.ts')).groupsCommand,
      ],
      down: [
        'stop the lab and wait until all its processes have ended',
        async () => (await import('./commands/down.ts')).downCommand,
      ],
      'resize <shape>': [
        'give the lab another number of nodes, or several sites; its streams and consumers move with it',
        async () => (await import('./commands/resize.ts')).resizeCommand,
      ],
      'use <version> [node]': [
        'run another version of nats-server; running nodes restart one after the other',
        async () => (await import('./commands/use.ts')).useCommand,
      ],
      'reset [options]': [
        'stop all nodes, delete all streams and messages of the lab, and start again',
        async () => (await import('./commands/reset.ts')).resetCommand,
      ],
      'config [options] [file]': [
        'show or change what you add to the configuration of every node',
        async () => (await import('./commands/config.ts')).configCommand,
      ],
      access: [
        'show or change who may connect to the lab',
        async () => (await import('./commands/access.ts')).accessCommand,
      ],
      state: [
        'save and restore the state of the whole lab',
        async () => (await import('./commands/state.ts')).stateCommand,
      ],
    },
  },
  {
    title: 'Nodes and leaders:',
    commands: {
      'start <node>': [NODE_ACTS.start.help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'stop <node>': [NODE_ACTS.stop.help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'kill <node>': [NODE_ACTS.kill.help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'pause <node>': [NODE_ACTS.pause.help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'resume <node>': [NODE_ACTS.resume.help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'lame-duck <node>': [NODE_ACTS['lame-duck'].help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'restart <node>': [NODE_ACTS.restart.help, async () => (await import('./commands/nodes.ts')).nodeCommand],
      'wipe [options] <node>': [NODE_ACTS.wipe.help, async () => (await import('./commands/nodes.ts')).wipeCommand],
      'stepdown [options] <group>': [
        'ask the leader of a group to step down: meta, STREAM or STREAM/CONSUMER',
        async () => (await import('./commands/stepdown.ts')).stepDownCommand,
      ],
      'election [options] [group]': [
        'show the last election of a group step by step: every request and vote that Jetlab heard',
        async () => (await import('./commands/election.ts')).electionCommand,
      ],
    },
  },
  {
    title: 'Streams and load:',
    commands: {
      streams: ['list the streams', () => streamsCommand],
      stream: [
        'create, show, change, back up or delete a stream',
        async () => (await import('./commands/streams.ts')).streamCommand,
      ],
      'undo [options] [snapshot]': [
        'restore a deleted or purged stream; without SNAPSHOT, list the snapshots',
        async () => (await import('./commands/undo.ts')).undoCommand,
      ],
      'consumers [stream]': [
        'list the consumers of one stream or of all streams, problems first',
        () => consumersCommand,
      ],
      consumer: [
        'create, show, change, pause or delete a consumer',
        async () => (await import('./commands/consumers.ts')).consumerCommand,
      ],
      'dead-letters': [
        'list the messages that consumers gave up, and publish them again',
        async () => (await import('./commands/dead-letters.ts')).deadLettersCommand,
      ],
      'load [options] <stream>': [
        'publish to a stream at a constant rate; reports each second, each gap between acks, and a summary',
        async () => (await import('./commands/load.ts')).loadCommand,
      ],
      'pub [options] <subject> [body]': [
        'publish a message and wait for the ack of the stream; Jetlab fills in {{uuid}}, {{n}} and other fields',
        () => publishCommand,
      ],
      'sub <subject>': [
        'subscribe to a subject and show its messages until you press Ctrl C',
        async () => (await import('./commands/subscribe.ts')).subscribeCommand,
      ],
    },
  },
  {
    title: 'Stores:',
    commands: {
      kv: ['key-value buckets: list, read, write, watch, import, export', () => kvCommand],
      obj: [
        'object stores: list, upload, download, delete and check objects',
        async () => (await import('./commands/objects.ts')).objectCommand,
      ],
    },
  },
  design,
  project,
  {
    title: 'Faults and experiments:',
    commands: {
      fault: [
        'set a fault in the lab, see the proof, and clear it',
        async () => (await import('./commands/fault.ts')).faultCommand,
      ],
    },
  },
  experiment,
  teaching,
  {
    title: 'What happens:',
    commands: {
      'why [options] [what] [subject] [seq]': [
        'say why something does not work: a consumer gets nothing, a message is not stored, a node is down',
        () => whyCommand,
      ],
      'audit [options]': [
        'check the health of the cluster, its streams and its consumers',
        async () => (await import('./commands/audit.ts')).auditCommand,
      ],
      'events [options]': ['show the timeline: actions, elections, advisories, publish gaps', () => eventsCommand],
      'changes [options]': [
        'say what changed: configurations, streams, consumers, leaders, nodes, rates',
        async () => (await import('./commands/history.ts')).changesCommand,
      ],
      'history [options] <thing>': [
        'show the figures of a node, a stream or a consumer over time',
        async () => (await import('./commands/history.ts')).historyCommand,
      ],
      'logs [options] [nodes...]': [
        'show the logs of the nodes, sorted by time',
        async () => (await import('./commands/logs.ts')).logsCommand,
      ],
      'metrics [options]': [
        'print the metrics of the nodes for Prometheus, or let Prometheus read them',
        async () => (await import('./commands/metrics.ts')).metricsCommand,
      ],
      recording: [
        'list, save and open recordings of the lab',
        async () => (await import('./commands/recording.ts')).recordingCommand,
      ],
      recovery: [
        'copy streams to another region of the lab, and go on there when a region is gone',
        async () => (await import('./commands/recovery.ts')).recoveryCommand,
      ],
      diagnostics: [
        'print a text for a bug report: versions, state, latest events and logs, with secrets masked',
        async () => (await import('./commands/diagnostics.ts')).diagnosticsCommand,
      ],
    },
  },
  {
    title: 'Applications:',
    commands: {
      'connect [options]': [
        'show how to connect an application: URLs, environment variable, nats context, sample code',
        async () => (await import('./commands/connect.ts')).connectCommand,
      ],
      'programs [options]': [
        'show the programs that are connected to the lab, and what faults do to their messages',
        async () => (await import('./commands/programs.ts')).programsCommand,
      ],
      'production [options] <folder>': [
        'write the files that run the same cluster on your own servers',
        async () => (await import('./commands/production.ts')).productionCommand,
      ],
    },
  },
  trial,
  assistant,
  {
    title: 'Other clusters:',
    commands: {
      connection: [
        'find and test other NATS servers; needs no lab',
        async () => (await import('./commands/connection.ts')).connectionCommand,
      ],
      'copy [options] [stream]': [
        'copy a stream or bucket of the servers of --context into the lab, or their whole account',
        async () => (await import('./commands/copy.ts')).copyCommand,
      ],
    },
  },
];

/** What completes a command, by its name. */
export const MODULES = new Map(
  GROUPS.flatMap(({ commands }) => Object.entries(commands).map(([usage, [, load]]) => [nameIn(usage), load] as const)),
);

export function nameIn(usage: string): string {
  return usage.split(' ', 1)[0] ?? '';
}
