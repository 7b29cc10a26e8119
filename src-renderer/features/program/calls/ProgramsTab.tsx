import { useState } from 'react';
import { callersNamed, type LogOverview } from '#broker/observe/call/model/call-log.ts';
import { LiveTabs } from '#renderer/features/message/live/index.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { OutputPanel } from '../run/Output.tsx';
import { ProgramControls } from '../run/ProgramControls.tsx';
import { CallFilterBar } from './CallFilterBar.tsx';
import { CallInspector } from './CallInspector.tsx';
import { CallList } from './CallList.tsx';
import { filterOf, useCalls } from './calls-store.ts';
import { LogReach } from './LogReach.tsx';
import { Mistakes } from './Mistakes.tsx';
import { NameDialog } from './NameDialog.tsx';
import { ProgramCards } from './ProgramCards.tsx';
import styles from './ProgramsTab.module.css';

/** The calls of all programs, or of one, from the call log. */
export function ProgramsTab({ program }: { program: string | null }) {
  const isLab = currentTarget() === null;
  const overview = useTopic(isLab ? 'calls.overview' : null, null);
  const { selected, pausedAt } = useCalls();
  const started = useTopic(isLab ? 'runner.list' : null, null)?.find(({ name }) => name === program);
  const debugged = useTopic(isLab ? 'debug.list' : null, null)?.find((own) => own.program === program);
  const hasCalls = overview?.isOn === true && overview.programs.length > 0;
  const chosen = overview?.programs.find(({ name }) => name === program);
  return (
    <div className="fill-row">
      <div className="fill-column">
        <ScreenBar
          title="Live"
          actions={
            hasCalls && (
              <>
                {chosen && (started || (!chosen.isUnnamed && chosen.unreadable === null)) && (
                  <ProgramControls name={chosen.name} started={started} debugged={debugged} />
                )}
                {chosen?.isUnnamed && (
                  <Button
                    icon="edit"
                    onPress={() => openDialog((close) => <NameDialog program={chosen.name} onClose={close} />)}
                  >
                    Name it
                  </Button>
                )}
                {chosen?.unreadable === null && <Slot name="calls.more" program={chosen.name} />}
                <Button
                  icon={pausedAt === null ? 'pause' : 'play'}
                  aria-pressed={pausedAt !== null}
                  onPress={() => useCalls.setState({ pausedAt: pausedAt === null ? overview.lastId : null })}
                >
                  {pausedAt === null ? 'Pause' : 'Resume'}
                </Button>
              </>
            )
          }
        >
          <LiveTabs current="programs" />
        </ScreenBar>
        {!isLab && (
          <div className={styles.empty}>
            <EmptyState icon="live" title="Jetlab cannot see the calls to this cluster">
              Its programs do not connect through Jetlab. Run them against the local cluster to see their calls.
            </EmptyState>
          </div>
        )}
        {hasCalls ? (
          <Calls overview={overview} program={program} />
        ) : (
          overview !== undefined && <NoCalls overview={overview} />
        )}
        {isLab && <OutputPanel program={program} />}
      </div>
      {hasCalls && selected !== null && (
        <CallInspector id={selected} onClose={() => useCalls.setState({ selected: null })} />
      )}
    </div>
  );
}

function Calls({ overview, program }: { overview: LogOverview; program: string | null }) {
  const view = useCalls();
  const [total, setTotal] = useState(0);
  const programs = callersNamed(overview, program ?? undefined);
  const isOfChosen = (name: string) =>
    program === null || name === program || programs.some((each) => each.name === name);
  return (
    <>
      <ProgramCards programs={overview.programs} chosen={program} />
      <Mistakes mistakes={overview.mistakes.filter((mistake) => isOfChosen(mistake.program))} />
      <CallFilterBar total={total} errors={programs.reduce((sum, { errors }) => sum + errors, 0)} />
      <CallList
        filter={filterOf(view, program)}
        empty={
          view.isErrorsOnly && view.search === '' && view.kind === null
            ? 'No error or warning is in the log.'
            : 'No call matches the filter.'
        }
        onTotal={setTotal}
      />
      <LogReach overview={overview} programs={programs} />
    </>
  );
}

function NoCalls({ overview }: { overview: LogOverview | null }) {
  const update = useCall('settings.update');
  return (
    <div className={styles.empty}>
      {overview === null ? (
        <EmptyState icon="live" title="The cluster is stopped">
          While it runs, each call of your programs is listed here.
        </EmptyState>
      ) : overview.isOn ? (
        <EmptyState
          icon="live"
          title="No program has connected"
          actions={
            <Button icon="plug" variant="primary" onPress={() => navigate('/connections')}>
              Connect a program
            </Button>
          }
        >
          Each publish, request, delivery and API call of your programs appears here with its result, in any language.
        </EmptyState>
      ) : (
        <EmptyState
          icon="live"
          title="The call log is off"
          actions={
            <Button variant="primary" busy={update.isBusy} onPress={() => void update.call({ callLog: true })}>
              Switch it on
            </Button>
          }
        >
          It keeps the calls of your programs in memory, never on disk.
        </EmptyState>
      )}
    </div>
  );
}
