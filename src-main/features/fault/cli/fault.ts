import { InvalidArgumentError, Option, type Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { LONGEST_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import { FaultRecipe, type Injection } from '#broker/cluster/fault/model/fault.ts';
import { MAX_HITS, Refusal } from '#broker/cluster/fault/model/trip.ts';
import { integer, millis, parsedBy } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, waitFor, withLab, type Lab } from '#cli/lab.ts';
import { NODE_HELP } from '#features/cluster/cli/node-of.ts';
import { describeReadFault, type FaultOptions } from '../model/fault-command.ts';
import { clearedLines, injectionLines, injectionTable, proofLine } from './format.ts';
import '#basics/errors/problem-texts.ts';

/**
 * How long to wait for the proof of a fault. The slowest proof is that of a rolling restart, which waits for three
 * nodes.
 */
const PROOF_MS = 240_000;

interface AddOptions extends FaultOptions {
  bound?: number;
  confirm?: string;
  secondReplica?: boolean;
  wait: boolean;
}

const HELP = `
Kinds:
  node.kill | node.stop | node.pause | node.lame-duck    NODE
  node.restart      NODE [--to VERSION]                with another nats-server
  cluster.kill-all | cluster.rolling-restart [--to VERSION]
  link.cut | link.black-hole                                            LINK
  link.hold         LINK --direction forward|backward
  link.latency      LINK --delay 120ms [--jitter 20ms] [--seed N] [--direction WAY]
  link.bandwidth    LINK --rate 64kB [--direction WAY]
  link.slow-close   LINK --delay 500ms
  link.slice        LINK --size 100 --delay 5ms [--direction WAY]
  split             GROUP...  [--how black-hole]      the other nodes form one more group
  split.hub         NODE      [--how black-hole]      the other nodes see only this node
  storage.wipe      NODE --confirm NAME
  storage.limit     NODE --max-file 40MB
  storage.damage    NODE --stream NAME --how flip|truncate|delete [--seed N] --confirm NAME
  storage.copy      NODE...
  storage.roll-back NODE... --confirm "NAMES"          simulates a power loss
  leader.step-down  GROUP [--prefer NODE]              a Raft group: meta, STREAM, STREAM/CONSUMER
  consumer.silent   STREAM/CONSUMER                    a client pulls messages and never acks them
  consumer.nak      STREAM/CONSUMER                    a client naks every message
  consumer.crash    STREAM/CONSUMER [--holding 10]     a client pulls a batch and is killed
  consumer.slow     STREAM/CONSUMER [--work 45s]       a client acks later than ack_wait
  consumer.poison   STREAM/CONSUMER [--subject SUBJECT]
                    publishes one message that the client always naks; it acks all others
  program.lose-publish       PROGRAM                   its next publish never reaches the server
  program.lose-ack           PROGRAM                   the stream stores it, and the ack is lost
  program.delay-ack          PROGRAM [--delay 6s]      the ack comes late
  program.lose-delivery      PROGRAM                   a message of a consumer never reaches it
  program.lose-delivery-ack  PROGRAM                   its ack never reaches the server
  program.slow-delivery      PROGRAM [--delay 1s]      each message comes late
  program.cut                PROGRAM                   its connection is reset in place of the next ack
  program.refuse             PROGRAM [--how no-responders|stream-full|permission|max-payload]
                    all with [--count N] [--subject SUBJECT]; those of deliveries also with [--consumer NAME]

NODE is ${NODE_HELP}. PROGRAM is a name from jetlab programs.
LINK is two nodes (n1 n2), client:NODE (the applications of a node), around:NODE (all routes of a node),
site:NAME (all connections of a region or an edge to the other sites), or NODE site:NAME (those of one node).
forward is from the first to the second, to the node, and out of the node or site. GROUP of a split: n1 or n2,n3.`;

export function faultCommand(fault: Command, cli: () => Cli): void {
  addAdd(fault, cli);

  fault
    .command('list')
    .description('list the active faults')
    .option('--all', 'include faults that ended recently')
    .action((options: { all?: boolean }) =>
      withLab(cli(), async (lab) => {
        const known = await valueOf(lab, 'fault.injections', null);
        const shown = known.filter(({ endedAt }) => options.all === true || endedAt === null);
        cli().out.answer(shown, (style) => injectionTable(shown, Date.now(), style));
      }),
    );

  fault
    .command('clear [id]')
    .description('clear one fault, or all of them')
    .option('--all', 'clear all active faults')
    .action((id: string | undefined, options: { all?: boolean }) =>
      withLab(cli(), async (lab) => {
        if ((id === undefined) === (options.all !== true)) {
          throw commandError('bad-input', { name: 'fault clear', issues: ['write the id of a fault, or --all'] });
        }
        const cleared =
          id === undefined ? await lab.host.call('fault.clearAll', null) : [await lab.host.call('fault.clear', { id })];
        cli().out.answer(cleared, () => clearedLines(cleared));
      }),
    );
}

function addAdd(fault: Command, cli: () => Cli): void {
  const add = fault
    .command('add <kind> [target...]')
    .description('set a fault and wait for its proof; exit code 1 if there is no proof')
    .addHelpText('after', HELP);
  withFaultOptions(add).action((kind: string, target: string[], options: AddOptions) => {
    const recipe = readRecipe(kind, target, options);
    return withLab(cli(), (lab) => inject(lab, cli(), recipe, options));
  });
}

/** Adds the options of `fault add` to a command. The kind and the target are arguments, and are not added here. */
export function withFaultOptions(command: Command): Command {
  return command
    .option('--delay <time>', 'the delay of a link, an ack or a delivery', millis)
    .option('--jitter <time>', 'how much the delay varies', millis)
    .option('--rate <bytes>', 'the bandwidth in bytes per second', parsedBy(parseBytes))
    .option('--size <bytes>', 'the largest slice in bytes', parsedBy(parseBytes))
    .addOption(new Option('--direction <way>', 'the direction').choices(['both', 'forward', 'backward']))
    .addOption(new Option('--how <way>', 'how to split the cluster, damage the data, or refuse').choices(HOWS))
    .option('--stream <name>', 'the stream to damage')
    .option('--max-file <bytes>', 'how much JetStream can store on the disk', parsedBy(parseBytes))
    .option('--seed <n>', 'makes random choices repeatable', integer(0, 0xffff_ffff))
    .option('--prefer <node>', 'the node that should become leader')
    .option('--holding <n>', 'how many messages the client has when it is killed', integer(1, 1_000))
    .option('--work <time>', 'how long a client works on a message', millis)
    .option('--subject <subject>', 'the subject of the poison message, or of the messages of a program')
    .option('--consumer <name>', 'only the messages of a program that this consumer delivers')
    .option('--count <n>', 'how many messages of a program to hit (default: 1)', integer(1, MAX_HITS))
    .option('--to <version>', 'the nats-server after a restart: 2.12, 2.12.4, or default')
    .option('--bound <time>', 'when the fault ends by itself, 1s to 10m (default: 60s)', bound)
    .option('--confirm <names>', 'repeat the names of the nodes, if they lose stored data')
    .option(
      '--second-replica',
      'change the data of a second node before the first one has recovered; you can lose acked messages',
    )
    .option('--no-wait', 'do not wait for the proof');
}

const HOWS = ['cut', 'black-hole', 'flip', 'truncate', 'delete', ...Refusal.options];

async function inject(lab: Lab, cli: Cli, recipe: FaultRecipe, options: AddOptions): Promise<void> {
  const { id } = await lab.host
    .call('fault.inject', {
      recipe,
      boundMs: options.bound,
      confirm: options.confirm,
      ...(options.secondReplica === true ? { secondReplica: 'touch' as const } : {}),
    })
    .catch((error: unknown) => {
      if (options.confirm !== undefined || !isJetlabError(error, 'confirmation-mismatch')) throw error;
      throw commandError('confirmation-mismatch', { expected: error.details.expected, isMissing: true });
    });
  const find = (known: readonly Injection[]) => known.find((item) => item.id === id);
  const known = await waitFor(
    lab,
    'fault.injections',
    null,
    (value) => find(value) !== undefined && (!options.wait || find(value)?.proof.state !== 'pending'),
    { what: 'The proof of the fault', withinMs: PROOF_MS },
  );
  const injection = find(known);
  if (injection === undefined) throw faultError('fault-unknown', { id });
  cli.out.answer(injection, (style) => [...injectionLines(injection), ...proofLine(injection, style)]);
  if (injection.proof.state === 'unproved') process.exitCode = EXIT.refused;
}

/** @throws JetlabError `bad-input` with the missing or wrong arguments */
export function readRecipe(kind: string, target: readonly string[], options: FaultOptions): FaultRecipe {
  const parsed = FaultRecipe.safeParse(describeReadFault(kind, target, options));
  if (parsed.success) return parsed.data;
  const issues = parsed.error.issues.map((issue) => `${optionName(issue.path)}${issue.message}`);
  throw commandError('bad-input', { name: `fault add ${kind}`, issues: [...new Set(issues)] });
}

/** Maps each field of a recipe to its name on the command line. */
const OPTIONS: Record<string, string> = {
  kind: 'kind',
  ms: '--delay',
  delayMs: '--delay',
  jitterMs: '--jitter',
  bytesPerSecond: '--rate',
  maxBytes: '--size',
  maxFileBytes: '--max-file',
  stream: '--stream',
  how: '--how',
  direction: '--direction',
  link: 'LINK',
  aim: 'NODE',
  aims: 'NODE',
  hub: 'NODE',
  groups: 'GROUP',
  group: 'GROUP',
  consumer: 'STREAM/CONSUMER',
  holding: '--holding',
  workMs: '--work',
  subject: '--subject',
  program: 'PROGRAM',
  count: '--count',
};

function optionName([field]: readonly PropertyKey[]): string {
  const name = OPTIONS[String(field)];
  return name === undefined ? '' : `${name}: `;
}

function bound(text: string): number {
  const ms = millis(text);
  if (ms >= 1_000 && ms <= LONGEST_BOUND_MS) return ms;
  throw new InvalidArgumentError('Write a time from 1s to 10m.');
}
