import type { Debugged, DebugMode } from '#broker/observe/program/model/debug.ts';
import type { Host } from '#features/contracts.ts';
import { MAX_INSTANCES, type RunnerProgram } from '#features/program/model/runner.ts';
import { useAnswer, useHost } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu, type MenuEntry } from '#renderer/ui/Menu.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { attempt } from './attempt.ts';
import styles from './Run.module.css';
import { startPrograms } from './start-programs.tsx';

interface ProgramControlsProps {
  name: string;
  /** Set if it is a program of the project. */
  started: RunnerProgram | undefined;
  debugged: Debugged | undefined;
}

const MODES: [DebugMode, string][] = [
  ['while-silent', 'While it does not answer'],
  ['until-answered', 'Until it answers them'],
];

/** The debug switch of a program, and the menu that starts and stops it. */
export function ProgramControls({ name, started, debugged }: ProgramControlsProps) {
  const host = useHost();
  const debug = (mode: DebugMode | null) =>
    void attempt('Debug mode', () => host.call('debug.set', { program: name, mode }));
  const modes = MODES.map(([id, label]) => ({ id, label, isChosen: debugged?.mode === id, onSelect: () => debug(id) }));
  return (
    <span className={styles.controls}>
      <Switch isOn={debugged !== undefined} onChange={(isOn) => debug(isOn ? 'while-silent' : null)}>
        Debug<span className="visually-hidden"> {name}</span>
      </Switch>
      <Menu
        label={`More for ${name}`}
        groups={[
          ...(started ? [{ entries: runEntries(host, started) }] : []),
          { heading: 'Keep its deliveries alive', entries: modes },
        ]}
      >
        <IconButton icon="more" size="sm" label={`More for ${name}`} />
      </Menu>
    </span>
  );
}

function runEntries(host: Host, program: RunnerProgram): MenuEntry[] {
  const { name, state, processes } = program;
  const stop = (isOwn: boolean) => attempt('Not stopped', () => host.call('runner.stop', { names: [name], isOwn }));
  const leave = async () => {
    await stop(true);
    openDialog((close) => <VariablesDialog name={name} onClose={close} />);
  };
  const whileRunning: MenuEntry[] = [
    { id: 'restart', label: 'Restart', icon: 'restart', onSelect: () => startPrograms(host, [program], 'all-anew') },
    { id: 'stop', label: 'Stop', icon: 'stop', onSelect: () => void stop(false) },
    {
      id: 'more',
      label: 'One instance more',
      icon: 'plus',
      isDisabled: processes.length >= MAX_INSTANCES,
      onSelect: () => startPrograms(host, [program], 'one-more'),
    },
  ];
  const start: MenuEntry = {
    id: 'start',
    label: 'Start',
    icon: 'play',
    onSelect: () => startPrograms(host, [program]),
  };
  return [
    ...(state === 'running' ? whileRunning : [start]),
    { id: 'own', label: 'I run this one myself', icon: 'terminal', onSelect: () => void leave() },
  ];
}

function VariablesDialog({ name, onClose }: { name: string; onClose: () => void }) {
  const { answer } = useAnswer('runner.variables', { name });
  const lines = Object.entries(answer ?? {}).map((pair) => pair.join('='));
  return (
    <Dialog title={`You run ${name}`} icon="terminal" onClose={onClose}>
      <div className={styles.commands}>
        <p className="text-2">
          Jetlab leaves it out until you press Start. Give it these variables, and name its connection {name}.
        </p>
        <Code label="Variables" text={lines.join('\n')} />
      </div>
    </Dialog>
  );
}
