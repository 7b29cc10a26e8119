import { NODE_OPERATIONS } from '#broker/cluster/lab/model/node-operations.ts';
import type { CommandGroup } from '#cli/command-group.ts';
import { assistant } from './assistant/cli/commands.ts';
import { DESIGN_COMMANDS } from './design-commands.ts';
import { design } from './design/cli/commands.ts';
import { experiment } from './experiment/cli/commands.ts';
import { project } from './project/cli/commands.ts';
import { teaching } from './teaching/cli/commands.ts';
import { trial } from './trial/cli/commands.ts';

/** The commands of `jetlab` in the order of the help. Each is loaded when it runs. */
export const GROUPS: readonly CommandGroup[] = [
  {
    title: 'The lab:',
    commands: {
      'up [options]': [
        'start the lab and keep it running until you press Ctrl C',
        async () => (await import('./cluster/cli/up.ts')).upCommand,
      ],
      status: [
        'show the state of the lab and its nodes',
        async () => (await import('./cluster/cli/status.ts')).statusCommand,
      ],
      groups: [
        'show every Raft group by node: leader, followers, and which followers are behind',
        async () => (await import('./cluster/cli/groups.ts')).groupsCommand,
      ],
      'down [options]': [
        'stop the lab and wait until all its processes have ended',
        async () => (await import('./cluster/cli/down.ts')).downCommand,
      ],
      'resize [options] <shape>': [
        'give the lab another number of nodes, or several sites; its streams and consumers move with it',
        async () => (await import('./lab-state/cli/resize.ts')).resizeCommand,
      ],
      'use [options] <version> [node]': [
        'run another version of nats-server; running nodes restart one after the other',
        async () => (await import('./cluster/cli/use.ts')).useCommand,
      ],
      'reset [options]': [
        'stop all nodes, delete all streams and messages of the lab, and start again',
        async () => (await import('./cluster/cli/reset.ts')).resetCommand,
      ],
      'config [options] [file]': [
        'show or change what you add to the configuration of every node',
        async () => (await import('./cluster/cli/config.ts')).configCommand,
      ],
      access: [
        'show or change who may connect to the lab',
        async () => (await import('./access/cli/access.ts')).accessCommand,
      ],
      listeners: [
        'show, open or close the listeners for browsers, MQTT clients, containers and other devices',
        async () => (await import('./listener/cli/listeners.ts')).listenersCommand,
      ],
      limits: [
        'show or change the limits of the account and the servers, or copy those of production',
        async () => (await import('./limits/cli/limits.ts')).limitsCommand,
      ],
      state: [
        'save and restore the state of the whole lab',
        async () => (await import('./lab-state/cli/state.ts')).stateCommand,
      ],
    },
  },
  {
    title: 'Nodes and leaders:',
    commands: {
      'start <node>': [NODE_OPERATIONS.start.help, async () => (await import('./cluster/cli/nodes.ts')).nodeCommand],
      'stop <node>': [NODE_OPERATIONS.stop.help, async () => (await import('./cluster/cli/nodes.ts')).nodeCommand],
      'kill <node>': [NODE_OPERATIONS.kill.help, async () => (await import('./cluster/cli/nodes.ts')).nodeCommand],
      'pause <node>': [NODE_OPERATIONS.pause.help, async () => (await import('./cluster/cli/nodes.ts')).nodeCommand],
      'resume <node>': [NODE_OPERATIONS.resume.help, async () => (await import('./cluster/cli/nodes.ts')).nodeCommand],
      'lame-duck <node>': [
        NODE_OPERATIONS['lame-duck'].help,
        async () => (await import('./cluster/cli/nodes.ts')).nodeCommand,
      ],
      'restart <node>': [
        NODE_OPERATIONS.restart.help,
        async () => (await import('./cluster/cli/nodes.ts')).nodeCommand,
      ],
      'wipe [options] <node>': [
        NODE_OPERATIONS.wipe.help,
        async () => (await import('./cluster/cli/nodes.ts')).wipeCommand,
      ],
      node: [
        'add, evacuate, remove or replace a node, move a replica, balance the leaders',
        async () => (await import('./member/cli/node.ts')).memberCommand,
      ],
      'stepdown [options] <group>': [
        'ask the leader of a group to step down: meta, STREAM or STREAM/CONSUMER',
        async () => (await import('./cluster/cli/stepdown.ts')).stepDownCommand,
      ],
      'election [options] [group]': [
        'show the last election of a group step by step: every request and vote that Jetlab heard',
        async () => (await import('./election/cli/election.ts')).electionCommand,
      ],
    },
  },
  {
    title: 'Streams and load:',
    commands: {
      streams: ['list the streams', async () => (await import('./stream/cli/stream-list.ts')).streamsCommand],
      stream: [
        'create, show, change, back up or delete a stream',
        async () => (await import('./stream/cli/streams.ts')).streamCommand,
      ],
      'undo [options] [snapshot]': [
        'restore a deleted or purged stream; without SNAPSHOT, list the snapshots',
        async () => (await import('./stream/cli/undo.ts')).undoCommand,
      ],
      'consumers [stream]': [
        'list the consumers of one stream or of all streams, problems first',
        async () => (await import('./consumer/cli/consumer-list.ts')).consumersCommand,
      ],
      consumer: [
        'create, show, change, pause or delete a consumer',
        async () => (await import('./consumer/cli/consumers.ts')).consumerCommand,
      ],
      'dead-letters': [
        'list the messages that consumers gave up, and publish them again',
        async () => (await import('./consumer/cli/dead-letters.ts')).deadLettersCommand,
      ],
      'load [options] <stream>': [
        'publish to a stream at a constant rate; reports each second, each gap between acks, and a summary',
        async () => (await import('./load/cli/load.ts')).loadCommand,
      ],
      'pub [options] <subject> [body]': [
        'publish a message and wait for the ack of the stream; Jetlab fills in {{uuid}}, {{n}} and other fields',
        async () => (await import('./message/cli/publish.ts')).publishCommand,
      ],
      'sub [options] <subject>': [
        'subscribe to a subject and show its messages until you press Ctrl C',
        async () => (await import('./message/cli/subscribe.ts')).subscribeCommand,
      ],
      'messages [options] [stream]': [
        'show, search, follow or export the messages of a stream, without taking any from it',
        async () => (await import('./message/cli/messages.ts')).messagesCommand,
      ],
      schedule: [
        'list and cancel the scheduled messages of a stream',
        async () => (await import('./message/cli/schedules.ts')).scheduleCommand,
      ],
    },
  },
  {
    title: 'Stores:',
    commands: {
      kv: [
        'key-value buckets: list, read, write, watch, import, export',
        async () => (await import('./kv/cli/kv.ts')).kvCommand,
      ],
      obj: [
        'object stores: list, upload, download, delete and check objects',
        async () => (await import('./object/cli/objects.ts')).objectCommand,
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
        async () => (await import('./fault/cli/fault.ts')).faultCommand,
      ],
    },
  },
  experiment,
  teaching,
  {
    title: 'What happens:',
    commands: {
      'why [options] [what] [subject] [seq]': [
        'list what is wrong now, or say why a consumer gets nothing, a message is not stored, a node is down',
        async () => (await import('./diagnosis/cli/why.ts')).whyCommand,
      ],
      'audit [options]': [
        'check the health of the cluster, its streams and its consumers',
        async () => (await import('./health/cli/audit.ts')).auditCommand,
      ],
      'events [options]': [
        'show the timeline: actions, elections, advisories, publish gaps',
        async () => (await import('./timeline/cli/events.ts')).eventsCommand,
      ],
      'changes [options]': [
        'say what changed: configurations, streams, consumers, leaders, nodes, rates',
        async () => (await import('./history/cli/history.ts')).changesCommand,
      ],
      'history [options] <thing>': [
        'show the figures of a node, a stream or a consumer over time',
        async () => (await import('./history/cli/history.ts')).historyCommand,
      ],
      'logs [options] [nodes...]': [
        'show the logs of the nodes, sorted by time',
        async () => (await import('./program/cli/logs.ts')).logsCommand,
      ],
      'metrics [options]': [
        'print the metrics of the nodes for Prometheus, or let Prometheus read them',
        async () => (await import('./metrics/cli/metrics.ts')).metricsCommand,
      ],
      recording: [
        'list, save and open recordings of the lab',
        async () => (await import('./recording/cli/recording.ts')).recordingCommand,
      ],
      recovery: [
        'copy streams to another region of the lab, and go on there when a region is gone',
        async () => (await import('./fault/cli/recovery.ts')).recoveryCommand,
      ],
      diagnostics: [
        'print a text for a bug report: versions, state, latest events and logs, with secrets masked',
        async () => (await import('./settings/cli/diagnostics.ts')).diagnosticsCommand,
      ],
    },
  },
  {
    title: 'Applications:',
    commands: {
      'connect [options]': [
        'show how to connect an application: URLs, environment variable, nats context, sample code',
        async () => (await import('./listener/cli/connect.ts')).connectCommand,
      ],
      'programs [options]': [
        'show the programs that are connected to the lab, and what faults do to their messages',
        async () => (await import('./program/cli/programs.ts')).programsCommand,
      ],
      'calls [options] [program]': [
        'show what the programs have done: each publish, request, delivery and API call, with its result',
        async () => (await import('./program/cli/calls.ts')).callsCommand,
      ],
      'trace [options] [stream] [sequence]': [
        'follow one message through all programs; without a message, list the recent traces',
        async () => (await import('./trace/cli/trace.ts')).traceCommand,
      ],
      'debug [options] [program]': [
        'let a program stop at a breakpoint without getting its messages again',
        async () => (await import('./program/cli/debug.ts')).debugCommand,
      ],
      'again [options] <program> [stream] [sequence]': [
        'deliver a message again to one program; without a message, the last one that it got',
        async () => (await import('./program/cli/again.ts')).againCommand,
      ],
      'judge [options] <program>': [
        'watch a program, and say on request what it lost or stored twice, and what it answered',
        async () => (await import('./program/cli/judge.ts')).judgeCommand,
      ],
      'production [options] <folder>': [
        'write the files that run the same cluster on your own servers',
        async () => (await import('./cluster/cli/production.ts')).productionCommand,
      ],
    },
  },
  trial,
  assistant,
  {
    title: 'Other clusters:',
    commands: {
      connection: [
        'find and test other NATS servers, and allow changes there; needs no lab',
        async () => (await import('./connection/cli/connection.ts')).connectionCommand,
      ],
      'copy [options] [stream]': [
        'copy a stream or bucket of the servers of --context into the lab, or their whole account',
        async () => (await import('./connection/cli/copy.ts')).copyCommand,
      ],
    },
  },
  {
    title: 'Help:',
    commands: {
      'help [options] [command...]': [
        'show the everyday commands, or the options and examples of one command',
        async () => (await import('./help/cli/help.ts')).helpCommand,
      ],
      shell: [
        'make jetlab a command of your shell, or take that back',
        async () => (await import('./settings/cli/shell.ts')).shellCommand,
      ],
      'completion <shell>': [
        'print the script that completes commands, options, streams, consumers, buckets and nodes in a shell',
        async () => (await import('./help/cli/completion.ts')).completionCommand,
      ],
    },
  },
];

/** The loader of each command's module, by command name. */
export const MODULES = new Map(
  GROUPS.flatMap(({ commands }) => Object.entries(commands).map(([usage, [, load]]) => [nameIn(usage), load] as const)),
);

export function nameIn(usage: string): string {
  return usage.split(' ', 1)[0] ?? '';
}

/** Whether this build has the command with which a line begins. It can lack those of optional features. */
export function hasCommand(line: string): boolean {
  const [name = '', subcommand] = line.split(/[ ,]+/);
  if (name !== 'design' || subcommand === undefined) return MODULES.has(name);
  return Object.keys(DESIGN_COMMANDS).some((names) => names.split(' ').includes(subcommand));
}
