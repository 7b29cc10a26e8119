import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, waitFor, withOwnedWork, type Lab } from '#cli/lab.ts';
import { readDesignFile } from '#features/design/cli/design-file.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { withPossibleCures } from '../model/cure.ts';
import { playError } from '../model/errors.ts';
import { requirePlayable } from '../model/require-playable.ts';
import { verdictOf } from '../model/verdict.ts';
import { balanceLines } from './format-play.ts';

interface PlayOptions {
  for?: number;
  stop?: string[];
  kill?: string[];
}

interface PlayEvent {
  afterMs: number;
  action: 'stop' | 'start' | 'kill' | 'start-node';
  name: string;
}

const DEFAULT_MS = 30_000;
const MAX_MS = 7 * 86_400_000;
/** After Ctrl C, the longest wait for the balance. */
const INTERRUPTED_MS = 10_000;
const NODE_START_TIMEOUT_MS = 60_000;
const VERDICT_EXIT = { held: EXIT.ok, lost: EXIT.fail, slow: EXIT.fail, inconclusive: EXIT.inconclusive };
const VERBS = { stop: 'Stopped', start: 'Started', kill: 'Killed', 'start-node': 'Started' };

/** Adds the command `jetlab design play`. */
export function addPlayCommand(design: Command, cli: () => Cli): void {
  const collect = (name: string, names: string[] = []): string[] => [...new Set([...names, name])];
  const play = design
    .command('play <file>')
    .description(
      'run the design in the lab with stand-ins for its services; exit code 10 if a loss-critical message is lost, or a limit of time is broken',
    )
    .option('--for <duration>', 'how long the stand-ins publish (default: 30s)', millis)
    .option('--stop <service>', 'stop this service for the middle third of the time; can be repeated', collect)
    .option('--kill <node>', 'kill this node for the middle third of the time; can be repeated', collect)
    .action(async (file: string, { for: forMs = DEFAULT_MS, stop = [], kill = [] }: PlayOptions) => {
      if (forMs > MAX_MS) return play.error('error: --for can be at most 7d');
      const read = readDesignFile(file);
      requirePlayable(file, read.problems);
      const canvas = { design: read.design, system: systemOf(read.design) };
      const known = canvas.system.services.map(({ name }) => name);
      const unknown = stop.find((name) => !known.includes(name));
      if (unknown !== undefined) throw playError('play-service-unknown', { name: unknown, known });
      await withOwnedWork({ ...cli(), context: null }, async (lab) => {
        const interrupted = cli().interrupt.requested();
        const played = playDesign(cli(), lab, { text: read.text, canvas }, { forMs, stop, kill, interrupted });
        const givenUp = interrupted.then(() => delay(INTERRUPTED_MS, 'given up', { ref: false }));
        if ((await Promise.race([played, givenUp])) !== 'given up') return;
        // The host ends the stand-ins when this command has gone.
        cli().out.remark('Stopped without a balance, which took too long.');
        process.exitCode = EXIT.interrupted;
      });
    });
}

async function playDesign(
  cli: Cli,
  lab: Lab,
  { text, canvas }: { text: string; canvas: Canvas },
  plan: { forMs: number; stop: string[]; kill: string[]; interrupted: Promise<void> },
): Promise<void> {
  const { host } = lab;
  const { forMs, stop, kill } = plan;
  const print = (line: string): void => {
    if (!cli.out.isJson) cli.out.lines(line);
  };
  await requireUp(lab, kill);
  const over = new AbortController();
  let isInterrupted = false;
  void plan.interrupted.then(() => {
    isInterrupted = true;
    over.abort();
  });

  await host.call('play.start', { source: { text } });
  const startedAt = performance.now();
  const started = await valueOf(lab, 'play.status', null);
  print(`${started?.designName} is playing in the lab${cli.context === null ? '' : `, not on ${cli.context}`}.`);
  for (const note of started?.notes ?? []) print(cli.out.style.faint(note.text));
  const unwatch = host.watch('play.status', null, (status) => status?.state === 'playing' || over.abort());
  const reach = async (share: number): Promise<boolean> => {
    const left = Math.max(0, startedAt + forMs * share - performance.now());
    await Promise.race([delay(left, null, { signal: over.signal }).catch(() => undefined), lab.lost]);
    return !over.signal.aborted;
  };
  const events: PlayEvent[] = [];
  const act = async (action: PlayEvent['action'], name: string): Promise<void> => {
    const afterMs = Math.round(performance.now() - startedAt);
    // Kill the node by injecting a fault: the host ends the fault when this command exits, even if the command is
    // killed.
    if (action === 'kill')
      await host.call('fault.inject', { recipe: { kind: 'node.kill', aim: { by: 'node', node: name } } });
    else if (action === 'start-node') await host.call('node.start', { node: name });
    else await host.call('play.setService', { name, patch: { isRunning: action === 'start' } });
    events.push({ afterMs, action, name });
    print(`${(afterMs / 1_000).toFixed(1).padStart(6)} s  ${VERBS[action]} ${name}.`);
  };
  const killed = () => events.filter(({ action }) => action === 'kill').map(({ name }) => name);
  const startNodes = (): Promise<unknown> => Promise.all(killed().map((node) => act('start-node', node)));

  let starting: Promise<unknown> | undefined;
  let isComplete: boolean;
  try {
    if (await reach(1 / 3)) {
      for (const service of stop) await act('stop', service);
      for (const node of kill) await act('kill', node);
    }
    if (await reach(2 / 3)) {
      starting = startNodes();
      await Promise.all([starting, ...stop.map((service) => act('start', service))]);
    }
    isComplete = await reach(1);
  } finally {
    over.abort();
    unwatch();
    await (starting ?? startNodes());
  }
  const status = await host.call('play.stop', null);
  if (status === null) throw playError('play-not-running', {});
  await waitFor(
    lab,
    'lab.snapshot',
    null,
    ({ nodes }) => nodes.every(({ name, state }) => !killed().includes(name) || state.at !== 'starting'),
    {
      what: 'The start of the killed nodes',
      withinMs: NODE_START_TIMEOUT_MS,
    },
  );
  const unchecked = [...status.unchecked, ...(isComplete ? [] : ['It was stopped before its time was over.'])];
  const verdict = verdictOf({ ...status, unchecked });
  const { designName: design, notes, scaledDown, services, streams, failure, times } = status;
  const balance = withPossibleCures(canvas, status.balance);
  const answer = {
    design,
    ...verdict,
    forMs,
    events,
    notes,
    scaledDown,
    failure,
    unchecked,
    balance,
    times,
    services,
    streams,
  };
  cli.out.answer(answer, (style) => balanceLines({ ...status, balance }, verdict, style));
  process.exitCode = isInterrupted ? EXIT.interrupted : VERDICT_EXIT[verdict.verdict];
}

async function requireUp(lab: Lab, names: readonly string[]): Promise<void> {
  const { nodes } = await valueOf(lab, 'lab.snapshot', null);
  const up = nodes.filter(({ state }) => state.at === 'ready').map(({ name }) => name);
  const wrong = names.find((name) => !up.includes(name));
  if (wrong === undefined) return;
  throw playError('play-refused', {
    reason: `The lab has no running node ${wrong} to kill.`,
    help: up.length === 0 ? 'Start the cluster first.' : `Choose one of these: ${up.join(', ')}.`,
  });
}
