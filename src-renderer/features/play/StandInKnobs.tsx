import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { ownPublishers } from '#features/design/model/flow/rates.ts';
import { saveKnobs } from '#features/play/model/save-knobs.ts';
import type { Knobs, OwnProgram } from '#features/play/model/status.ts';
import { describeState } from '#features/program/model/runner.ts';
import { perform } from '#renderer/features/canvas/drawing/canvas-state.ts';
import { shown } from '#renderer/features/design/document/design-files.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { startPrograms } from '#renderer/features/program/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Slider } from '#renderer/ui/Slider.tsx';
import { concurrencyScale, failShareScale, instancesScale, rateScale, workTimeScale } from './knob-scales.ts';
import { usePlay } from './play-state.ts';
import styles from './Play.module.css';

const SLIDERS = [
  { knob: 'instances', label: 'Instances', scale: instancesScale, help: '1 to 16, each with its own connection' },
  {
    knob: 'concurrency',
    label: 'Concurrency',
    scale: concurrencyScale,
    help: '1 to 10,000 messages at once in each instance',
  },
  { knob: 'rateFactor', label: 'Rate', scale: rateScale, help: '0 to 1,000 times the planned rates of what it sends' },
  { knob: 'handleMs', label: 'Work time', scale: workTimeScale, help: '0 to 60 s for a message of its slowest input' },
  { knob: 'failShare', label: 'Failures', scale: failShareScale, help: 'It fails on 0 to 100 % of its messages' },
] as const;

/** The settings of a service's stand-in while the design plays. */
export function StandInKnobs({ name }: { name: string }) {
  const host = useHost();
  const service = usePlay(({ status }) => status?.services.find((candidate) => candidate.name === name));
  const design = useDesign((state) => state.history?.design);
  if (!service) return null;
  const { knobs, ownProgram } = service;
  const canvas = design && canvasOf(design);
  const saving = canvas && saveKnobs(canvas, service);
  const handlers = canvas?.system.handlers ?? [];
  const onlyHandles =
    handlers.some((handler) => handler.service === name) &&
    !design?.services?.find((own) => own.name === name)?.puts?.length &&
    !design?.subjects.some((planned) => ownPublishers(planned, handlers).includes(name));
  const set = (patch: Partial<Knobs>, done?: string) =>
    shown(`Jetlab could not change ${name}`, async () => {
      await host.call('play.setService', { name, patch });
      if (done) announce(done);
    });
  const save = () => {
    perform(saving ?? null);
    // The rates of the design now have the factor.
    return set({ rateFactor: 1 });
  };
  return (
    <Section title="Stand-in" end={<span className="text-3 fs-11">changes apply at once</span>}>
      <div className={styles.actions}>
        {!knobs.isOwnProgram && (
          <Button
            size="sm"
            icon={knobs.isRunning ? 'power' : 'play'}
            onPress={() =>
              void set({ isRunning: !knobs.isRunning }, `${name} ${knobs.isRunning ? 'stopped' : 'started'}`)
            }
          >
            {`${knobs.isRunning ? 'Stop' : 'Start'} ${name}`}
          </Button>
        )}
        <Button size="sm" icon="terminal" onPress={() => void set({ isOwnProgram: !knobs.isOwnProgram })}>
          {knobs.isOwnProgram ? 'Use the stand-in' : 'Use my own program'}
        </Button>
      </div>
      {ownProgram ? (
        <>
          <OwnProgramFacts program={ownProgram} />
          <ProgramOfProject name={name} />
        </>
      ) : (
        SLIDERS.filter(({ knob }) => knob !== 'rateFactor' || !onlyHandles).map(({ knob, ...slider }) => (
          <Slider key={knob} {...slider} value={knobs[knob]} onCommit={(value) => set({ [knob]: value })} />
        ))
      )}
      {saving && (
        <Button size="sm" icon="edit" onPress={() => void save()}>
          Save in the design
        </Button>
      )}
    </Section>
  );
}

function OwnProgramFacts({ program: { address, login, isConnected } }: { program: OwnProgram }) {
  const state = isConnected ? (
    <Chip kind="ok">connected</Chip>
  ) : (
    <Chip kind="late">{isConnected === null ? 'unknown' : 'not connected'}</Chip>
  );
  return (
    <>
      <Facts
        rows={[
          ['Your program', state],
          ...[{ label: 'Address', value: address }, ...login.filter(({ label }) => label === 'Authority')].map(
            ({ label, value }) => [label, <CopyValue key={label} value={value} label={label.toLowerCase()} />] as const,
          ),
        ]}
      />
      <p className="text-3 fs-12">
        Give your program this address. It needs no login, and leads only to the design, never to your own streams.
      </p>
    </>
  );
}

/** If the project has a program with the name of the service, Jetlab runs it with the address of the design. */
function ProgramOfProject({ name }: { name: string }) {
  const host = useHost();
  const program = useTopic(currentTarget() === null ? 'runner.list' : null, null)?.find((own) => own.name === name);
  if (program === undefined) return null;
  return (
    <p className={styles.needed}>
      In jetlab.yaml: {describeState(program)}.
      {program.state !== 'running' && (
        <Button size="sm" icon="play" onPress={() => startPrograms(host, [program])}>
          Run it here
        </Button>
      )}
    </p>
  );
}
