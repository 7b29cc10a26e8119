import { formatLength } from '#basics/text/elapsed.ts';
import type { ListedTrace, TraceStart } from '#broker/observe/trace/model/trace.ts';
import { rateText } from '#features/design/model/system/drawing.ts';
import { TraceDialog } from '#renderer/features/program/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { callsPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Differences } from './Differences.tsx';
import { usePrograms, useSameLines } from './programs-state.ts';
import styles from './Programs.module.css';

const MAX_TRACES = 5;
const VERBS = { requests: 'asks', publishes: 'publishes', puts: 'puts into' };

/** What the inspector says of the programs while none is selected. */
export function ProgramsGuide() {
  const running = usePrograms((state) => state.shown?.seen.running);
  if (running === undefined) return null;
  return (
    <>
      <Section>
        <p className="text-3 fs-12">
          {running.programs.length === 0
            ? 'No program has connected to the lab yet. Start yours, and it appears here.'
            : 'Lines are from the whole call log. Rates and medians are of the last 5 s.'}
        </p>
        {running.unchecked.map((text) => (
          <Note key={text} kind="late" title={text} />
        ))}
      </Section>
      <Differences />
      <Traces callers={null} />
    </>
  );
}

/** What one program was seen to do, with the ways to its calls and traces. */
export function ProgramFacts({ name }: { name: string }) {
  const seen = usePrograms((state) => state.shown?.seen);
  const program = seen?.running.programs.find((own) => own.name === name);
  if (seen === undefined) return null;
  if (program === undefined) return <Differences service={name} />;
  const { callers, instances, errors, inputs, outputs, gets, consumers } = program;
  const outputRows = (input: string | undefined) =>
    outputs
      .filter(({ cause }) => cause?.input === input)
      .map(({ verb, target, count: sent, cause }) => (
        <p key={target} className={styles.row} title={cause ? `Tied by: ${cause.tie}` : undefined}>
          <span className="breaks">
            {VERBS[verb]} <span className="mono">{seen.nameOf(target)}</span>
            {cause?.tie === 'time only' && ', tied by time only'}
          </span>
          <span className="mono">{count(sent)}</span>
        </p>
      ));

  return (
    <>
      <Section title="Program">
        <Facts
          rows={[
            ['Instances', program.isConnected ? count(instances) : 'none is connected'],
            ['Errors and warnings', count(errors)],
            ...consumers.flatMap(({ stream, name: consumer }) => {
              const own = seen.running.backlogs[`${stream}/${consumer}`];
              const trend = own?.growthPerSecond
                ? `, ${own.growthPerSecond > 0 ? 'grows' : 'drains'} by ${rateText(Math.abs(own.growthPerSecond))}`
                : '';
              return own ? [[`${stream}/${consumer}`, `${count(own.backlog)} waiting${trend}`] as const] : [];
            }),
            ...(gets.length > 0 ? [['Gets from', gets.join(', ')] as const] : []),
          ]}
        />
        <div className={styles.actions}>
          {callers.slice(0, MAX_TRACES).map((caller) => (
            <Button key={caller} size="sm" icon="terminal" onPress={() => navigate(callsPath(caller))}>
              {callers.length === 1 ? 'Show its calls' : `Calls of ${caller}`}
            </Button>
          ))}
        </div>
      </Section>
      {outputs.some(({ cause }) => cause === null) && (
        <Section title={inputs.length === 0 ? 'By itself' : 'With no cause that Jetlab can see'}>
          {outputRows(undefined)}
        </Section>
      )}
      {inputs.map(({ input, count: got, failed, inProgramMs }) => (
        <Section key={input} title={`For each ${seen.nameOf(input)}`}>
          <p className={styles.row}>
            <span>
              gets it{inProgramMs !== null && `, and has it for ${formatLength(inProgramMs)}`}
              {failed > 0 && <span className="text-late">; {count(failed)} without an ack</span>}
            </span>
            <span className="mono">{count(got)}</span>
          </p>
          {outputRows(input)}
        </Section>
      ))}
      <Differences service={name} />
      <Traces callers={callers} />
    </>
  );
}

/** Failed, slow and recent traces. Choosing one lights its way on the canvas. */
function Traces({ callers }: { callers: readonly string[] | null }) {
  const answer = useTopic('traces.listed', {});
  const chosen = usePrograms((state) => state.trace);
  const isOwn = ({ programs }: ListedTrace): boolean =>
    callers === null || programs.some((program) => callers.some((caller) => `${program} `.startsWith(`${caller} `)));
  const newest = answer && 'traces' in answer ? answer.traces.filter(isOwn).slice(0, MAX_TRACES) : [];
  // The list stands still while one of its traces is lit.
  const traces = useSameLines(newest, chosen === null ? JSON.stringify(newest) : 'lit');
  if (traces.length === 0) return null;
  const open = (start: TraceStart) => openDialog((close) => <TraceDialog start={start} onClose={close} />);
  return (
    <Section title="Traces" end={<span className="text-3 fs-11">choose one to light its way</span>}>
      {traces.map(({ start, title, sentence }) => {
        const isChosen = JSON.stringify(start) === JSON.stringify(chosen);
        return (
          <div key={JSON.stringify(start)}>
            <button
              type="button"
              className={styles.trace}
              aria-pressed={isChosen}
              onClick={() => usePrograms.setState({ trace: isChosen ? null : start })}
            >
              <span className="mono">{title}</span> <span className="text-3">{sentence}</span>
            </button>
            {isChosen && (
              <Button size="sm" icon="trace" onPress={() => open(start)}>
                Show trace
              </Button>
            )}
          </div>
        );
      })}
    </Section>
  );
}
