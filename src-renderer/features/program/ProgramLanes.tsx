import type { ComponentProps, ReactNode } from 'react';
import { visibleText } from '#basics/text/visible-text.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { describeDebugged } from '#features/program/model/format-debugged.ts';
import { describeState } from '#features/program/model/runner.ts';
import { tellingLines } from '#features/program/model/telling-lines.ts';
import { ActionMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { callsPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clock, latency } from '#renderer/ui/times.ts';
import styles from './ProgramLanes.module.css';
import { ProgramControls } from './run/ProgramControls.tsx';
import { startPrograms } from './run/start-programs.tsx';
import { chooseTrip, TRIP_ACTIONS } from './trip-actions.tsx';

const FIGURES = ['Publishes/s', 'Answers/s', 'To the ack', 'Received/s', 'Handled/s', 'Reconnects'];

/**
 * Shows a row below the topology view for each connected program, and for each of the project: its current rates, and what its latest
 * outage and trip (a fault on one message) did to its messages. Renders nothing without programs.
 */
export function ProgramLanes() {
  const all = useTopic('program.list', null) ?? [];
  const injections = useTopic('fault.injections', null) ?? [];
  const programs = all.filter(({ nodes, gaps }) => nodes.length > 0 || gaps.at(-1)?.endedAt === null);
  const ofProject = useTopic('runner.list', null) ?? [];
  const debugged = useTopic('debug.list', null) ?? [];
  const host = useHost();
  const names = [
    ...new Set([...ofProject, ...programs].map(({ name }) => name).concat(debugged.map(({ program }) => program))),
  ];
  const stopped = ofProject.filter(({ state }) => state === 'stopped' || state === 'ended');
  if (names.length === 0) return null;
  return (
    <section className={styles.lanes} aria-label="Your programs" tabIndex={0} {...pointMark('cluster.programs')}>
      <table>
        <thead>
          <tr>
            <th scope="col" className={styles.first}>
              Your programs {names.length > 1 && <span className="text-3 mono">{names.length}</span>}
            </th>
            <th scope="col" className={styles.nodes}>
              Node
            </th>
            {FIGURES.map((title) => (
              <th key={title} scope="col" className={styles.figure}>
                {title}
              </th>
            ))}
            <th scope="col" className={styles.menu}>
              {stopped.length > 0 ? (
                <Button size="sm" variant="quiet" icon="play" onPress={() => startPrograms(host, stopped)}>
                  Start {stopped.length === 1 ? stopped[0]?.name : counted(stopped.length, 'program')}
                </Button>
              ) : (
                <span className="visually-hidden">Actions</span>
              )}
            </th>
          </tr>
        </thead>
        {names
          .toSorted((a, b) => a.localeCompare(b, 'en'))
          .map((name) => {
            const program = programs.find((own) => own.name === name);
            const controls = {
              name,
              started: ofProject.find((own) => own.name === name),
              debugged: debugged.find((own) => own.program === name),
            };
            return (
              <tbody key={name}>
                {program ? (
                  <Lane program={program} trip={injections.findLast((injection) => isTripOf(injection, program))}>
                    <ProgramControls {...controls} />
                  </Lane>
                ) : (
                  <Unconnected {...controls} />
                )}
                <RunReports {...controls} />
              </tbody>
            );
          })}
      </table>
    </section>
  );
}

function isTripOf({ recipe, endedAt }: Injection, { name, connectedAt, gaps }: WatchedProgram): boolean {
  const isRecent = endedAt === null || endedAt >= (gaps.at(-1)?.startedAt ?? connectedAt);
  return 'program' in recipe && recipe.program === name && isRecent;
}

type Controls = ComponentProps<typeof ProgramControls>;

/** The row of a program that has no connection through the links. */
function Unconnected(controls: Controls) {
  const { name, started } = controls;
  return (
    <tr>
      <th scope="row" className={styles.first}>
        <PathLink to={callsPath(name)}>
          <SafeText text={name} className="mono" />
        </PathLink>
      </th>
      <td colSpan={FIGURES.length + 1} className="ellipsis text-3">
        {sentence(started ? describeState(started) : 'not connected')}
        {started && started.state !== 'own' && (
          <>
            {' '}
            · <SafeText text={started.command} className="mono" />
          </>
        )}
      </td>
      <td className={styles.menu}>
        <ProgramControls {...controls} />
      </td>
    </tr>
  );
}

/** Says that a program is stopped in a debugger, and what it printed before it failed. */
function RunReports({ started, debugged }: Controls) {
  const { ended } = started?.processes.findLast((process) => process.ended && process.ended.code !== 0) ?? {};
  const isAtWork = debugged && (debugged.silentSince !== null || debugged.keptAlive > 0 || debugged.obstacle !== null);
  return (
    <>
      {isAtWork && <Reported icon="pause" text={describeDebugged(debugged)} />}
      {ended && (
        <Reported icon="error" variant={styles.down} at={ended.at} text={`It ended with ${ended.how}.`}>
          {ended.lastLines.length > 0 && <pre>{tellingLines(ended.lastLines, 2).map(visibleText).join('\n')}</pre>}
        </Reported>
      )}
    </>
  );
}

function Lane({
  program,
  trip,
  children,
}: {
  program: WatchedProgram;
  trip: Injection | undefined;
  children: ReactNode;
}) {
  const {
    name,
    language,
    nodes,
    notWatched,
    noTrips,
    total,
    other,
    otherPerSecond,
    answerMs,
    reconnects,
    story,
    gaps,
  } = program;
  const rates = notWatched === null ? program.perSecond : null;
  // Show no rate for an operation that the program has never done.
  const rate = (what: keyof typeof total) => count(total[what] === 0 ? null : (rates?.[what] ?? null));
  // Deliveries count with core messages, and acks with replies.
  const withCore = (what: keyof typeof total, core: 'received' | 'replied') =>
    count(total[what] + other[core] === 0 || !rates ? null : rates[what] + (otherPerSecond?.[core] ?? 0));
  const figures = [
    rate('published'),
    rate('answered'),
    latency(answerMs?.median ?? null),
    withCore('taken', 'received'),
    withCore('acked', 'replied'),
    count(reconnects),
  ];
  const gap = gaps.at(-1);
  return (
    <>
      <tr>
        <th scope="row" className={styles.first}>
          <PathLink to={callsPath(name)}>
            <SafeText text={name} className="mono" />
          </PathLink>{' '}
          {language !== null && <SafeText text={language} className="text-3" />}
        </th>
        <td className={cx(styles.nodes, nodes.length === 0 ? styles.down : 'mono')}>
          {[...new Set(nodes)].join(' ') || 'None'}
          {nodes.length > new Set(nodes).size && (
            <span className="text-3" title="connections">
              {' '}
              ×{nodes.length}
            </span>
          )}
        </td>
        {figures.map((figure, i) => (
          <td key={FIGURES[i]} className={cx(styles.figure, 'mono')}>
            {figure}
          </td>
        ))}
        <td className={styles.menu}>
          {noTrips === null && nodes.length > 0 && <Slot name="program.more" program={name} />}
          {noTrips === null && (
            <ActionMenu
              label={`Trip a message of ${name}`}
              placement="top end"
              groups={(tools) => tripGroups(name, tools)}
            >
              <Button size="sm" variant="quiet" icon="bolt" aria-label={`Trip a message of ${name}`}>
                Trip
              </Button>
            </ActionMenu>
          )}
          {children}
        </td>
      </tr>
      {notWatched !== null && <Reported icon="lock" text={`Not watched. ${notWatched}`} />}
      {trip && (
        <Reported
          icon="bolt"
          variant={styles.fault}
          at={trip.startedAt}
          text={trip.proof.state === 'pending' ? 'The fault waits for its messages.' : trip.proof.evidence}
        />
      )}
      {gap && story !== null && (
        <Reported icon="clock" variant={styles.down} at={gap.startedAt} text={sentence(story.slice(name.length + 2))} />
      )}
    </>
  );
}

function Reported({
  icon,
  variant,
  at,
  text,
  children,
}: {
  icon: 'lock' | 'bolt' | 'clock' | 'pause' | 'error';
  children?: ReactNode;
  variant?: string | undefined;
  at?: number;
  text: string;
}) {
  return (
    <tr>
      <td colSpan={FIGURES.length + 3} className={styles.story}>
        <p>
          <Icon name={icon} size={12} className={variant} />
          {at !== undefined && <time className="mono text-3">{clock(at)}</time>}
          <SafeText text={text} />
        </p>
        {children}
      </td>
    </tr>
  );
}

/**
 * Capitalizes the first letter of a text, so that it can stand alone. Elsewhere these texts follow the program's name,
 * but the row already shows that name.
 */
function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function tripGroups(program: string, tools: ActionTools): MenuGroup[] {
  const groups = [...Map.groupBy(TRIP_ACTIONS, ({ of }) => of)].map(([heading, trips]) => ({
    heading,
    entries: trips.map(({ action, label }) => ({ ...menuEntry(action, { program }, tools), label })),
  }));
  return [...groups, { entries: [menuEntry(chooseTrip, { program }, tools)] }];
}
