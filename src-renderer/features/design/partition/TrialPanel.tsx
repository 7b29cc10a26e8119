import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import type { Design } from '#features/design/model/document.ts';
import { formatKill, describeVerdict } from '#features/design/model/partition/format.ts';
import { trialOf, type PartitionPlan } from '#features/design/model/partition/propose.ts';
import { TRIAL_LIMITS, type PartitionTrial } from '#features/design/model/partition/trial.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { KeyTable } from './KeyTable.tsx';
import { Members } from './Members.tsx';

const PENDING = [
  { id: '1', label: '1, as proposed' },
  { id: '1000', label: '1,000, the default' },
] as const;
const TONES = { held: 'ok', broken: 'down', unproved: 'late' } as const;
const KILLS_SHOWN = 3;

/**
 * Tries the proposed partitioning in the lab. Shows which worker holds which partition, and whether each key's messages
 * stay in order when a worker is killed.
 */
export function TrialPanel({ design, plan }: { design: Design; plan: PartitionPlan | null }) {
  const trial = useTopic('partition.trial', null) ?? null;
  const [pending, setPending] = useState<(typeof PENDING)[number]['id']>('1');
  const start = useCall('partition.start');
  const finish = useCall('partition.finish');
  const error = start.error ?? finish.error ?? (trial?.error as ErrorData | null | undefined);
  const isOn = trial !== null && trial.at !== 'ended';
  const isLarge = plan !== null && (plan.partitions > TRIAL_LIMITS.partitions || plan.workers > TRIAL_LIMITS.members);
  return (
    <Panel
      title="Trial in the lab"
      end={
        <span className="line">
          <span className="mono text-2">max_ack_pending</span>
          {isOn ? (
            <span className="mono">{count(trial.maxAckPending)}</span>
          ) : (
            <Segmented label="max_ack_pending" size="sm" options={PENDING} value={pending} onChange={setPending} />
          )}
          <Button
            size="sm"
            icon={isOn ? 'stop' : 'play'}
            busy={start.isBusy || trial?.at === 'finishing'}
            isDisabled={!isOn && (plan === null || isLarge)}
            onPress={() => {
              if (isOn) void finish.call(null);
              else if (plan) void start.call(trialOf(design, plan, Number(pending)));
            }}
          >
            {isOn ? 'Finish and count' : 'Start the workers'}
          </Button>
        </span>
      }
    >
      <div className="stack">
        {error && <ErrorNote error={error} />}
        {isLarge && !isOn && (
          <p className="text-late">
            A trial has at most {TRIAL_LIMITS.partitions} partitions and {TRIAL_LIMITS.members} workers.
          </p>
        )}
        {trial === null ? (
          <p className="text-2">
            Jetlab makes these partitions in the lab, under names of its own, and starts each worker as a process. Kill
            one: a table shows for each key whether its order held.
          </p>
        ) : (
          <Trial trial={trial} />
        )}
      </div>
    </Panel>
  );
}

function Trial({ trial }: { trial: PartitionTrial }) {
  const { title, text } = describeVerdict(trial);
  return (
    <>
      <Members trial={trial} />
      {/* Announce only the verdict, because the counts change four times a second, which is too often to be read aloud. */}
      <span className="visually-hidden" role="status">
        {trial.verdict !== null && title}
      </span>
      {trial.at === 'starting' ? (
        <Note kind="plain">Jetlab creates the stream and its consumers, and starts the workers.</Note>
      ) : (
        <Note kind={trial.verdict === null ? 'plain' : TONES[trial.verdict]} title={title}>
          <p>{text}</p>
          {trial.kills.slice(-KILLS_SHOWN).map((kill) => (
            <p key={`${kill.member} ${kill.at}`}>{formatKill(kill)}</p>
          ))}
        </Note>
      )}
      <KeyTable trial={trial} />
    </>
  );
}
