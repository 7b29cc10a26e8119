import { InvalidArgumentError, type Command } from 'commander';
import '#basics/errors/problem-texts.ts';
import {
  ALL_ADDRESSES,
  LOCALHOST,
  NetworkAddress,
  NO_LISTENERS,
  Origin,
  type Listeners,
} from '#broker/cluster/link/model/listeners.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { ListenerName } from '../model/state.ts';
import { listenerLines, listenersLines } from './format.ts';

interface Options {
  confirm?: string;
}

const HOW = {
  unchanged: ['Nothing has changed.'],
  kept: ['The lab uses it from its next start.'],
  reloaded: [],
  restarted: ['The nodes were restarted.'],
};

export function listenersCommand(listeners: Command, cli: () => Cli): void {
  listeners
    .command('show', { isDefault: true })
    .description('show each listener with its addresses, and the connections that were refused')
    .action(() =>
      withLab(cli(), async (lab) => {
        const state = await valueOf(lab, 'listener.state', null);
        const problems = await lab.host.call('listener.problems', null);
        cli().out.answer({ ...state, mqttProblems: problems.mqtt }, (style) => listenersLines(state, problems, style));
      }),
    );

  const open = listeners.command('open').description('open a listener');
  open
    .command('websocket')
    .description('let browser apps connect; the nodes restart')
    .option(
      '--origin <origin...>',
      `all origins whose pages may connect; ${LOCALHOST} is every page of this computer`,
      (text, earlier: string[] | undefined) => [...(earlier ?? []), parsed(Origin, text)],
    )
    .option(...CONFIRM_STOP)
    .action(({ origin, confirm }: Options & { origin?: string[] }) =>
      write('websocket', (now) => (origin ? { origins: origin } : (now ?? { origins: [LOCALHOST] })), confirm),
    );
  open
    .command('mqtt')
    .description('let MQTT clients connect; the nodes restart')
    .option(...CONFIRM_STOP)
    .action(({ confirm }: Options) => write('mqtt', () => true, confirm));
  open
    .command('network')
    .description('let containers and other devices connect, with a login')
    .option('--address <address>', 'listen on this IPv4 address of the computer only', (text) =>
      parsed(NetworkAddress, text),
    )
    .action(({ address }: { address?: string }) =>
      write('network', (now) => (address === undefined ? (now ?? { address: ALL_ADDRESSES }) : { address })),
    );

  const close = listeners.command('close').description('close a listener, and end its connections');
  for (const name of ListenerName.options) {
    const command = close.command(name).description(`close the ${name} listener`);
    if (name !== 'network') command.option(...CONFIRM_STOP);
    command.action(({ confirm }: Options) => write(name, () => NO_LISTENERS[name], confirm));
  }

  /** Changes one listener. `wanted` computes the new setting from the current one. */
  function write<N extends ListenerName>(name: N, wanted: (now: Listeners[N]) => Listeners[N], confirm?: string) {
    return withLab(cli(), async (lab) => {
      const before: Listeners = await valueOf(lab, 'listener.state', null);
      const change: Partial<Listeners> = { [name]: wanted(before[name]) };
      const done = await restarting(cli(), confirm, (acceptsLoss) =>
        lab.host.call('listener.write', { ...change, acceptsLoss }),
      );
      const { [name]: problems } = await lab.host.call('listener.problems', null);
      cli().out.answer({ ...done, problems }, (style) => [
        ...listenerLines(done.state, name, problems, style),
        ...HOW[done.how],
      ]);
    });
  }
}

function parsed(schema: typeof Origin | typeof NetworkAddress, text: string): string {
  const { error } = schema.safeParse(text);
  if (error) throw new InvalidArgumentError(`Give ${error.issues[0]?.message}.`);
  return text;
}
