import { useMemo, useState, type KeyboardEvent } from 'react';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { electionDiagram } from '#features/election/model/diagram.ts';
import type { Election } from '#features/election/model/observed.ts';
import { electionScenes } from '#features/election/model/scene.ts';
import { electionSteps } from '#features/election/model/steps.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { saveImage, savePng } from '#renderer/ui/save-image.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { clockMs, exactLength } from '#renderer/ui/times.ts';
import { ElectionDrawing } from './ElectionDrawing.tsx';
import styles from './ElectionReplay.module.css';
import { SLOWDOWNS, type Slowdown } from './pace.ts';
import { useSteps } from './use-steps.ts';

/** Replays the group's last election before the time selected on the timeline, slowly and step by step. */
export function ElectionReplay({ group, isLive }: { group: RaftGroup | null; isLive: boolean }) {
  const elections = useTopic('election.last', null);
  const election = elections?.find((election) => election.group === group?.id);
  if (election && group) return <Replay election={election} label={group.label} />;
  // In the live view, show nothing until the host has sent the elections, which takes only a moment. When showing a
  // recording, do not wait: files from older versions contain no elections.
  if (elections === undefined && isLive) return null;
  const name = group?.label ?? 'the group';
  return (
    <div className="alone">
      <EmptyState icon="leader" title={`No election of ${name} was heard${isLive ? ' yet' : ' before this moment'}`}>
        {group !== null && group.replicas < 2
          ? `${name} has one replica. Its only server leads it, without an election.`
          : isLive
            ? `Kill the leader of ${name} under Topology. After 4 to 9 s, this page shows who asked for votes, and who gave them.`
            : 'Go to a moment after an election. Recordings contain those of the meta group and of the first 12 others.'}
      </EmptyState>
    </div>
  );
}

function Replay({ election, label }: { election: Election; label: string }) {
  const steps = useMemo(() => electionSteps(election), [election]);
  const scenes = useMemo(() => electionScenes(election, steps), [election, steps]);
  const { index, isLast, isPlaying, slowdown, travelMs, setSlowdown, go, play } = useSteps(steps);
  const [isSaving, setSaving] = useState(false);
  const step = steps[index];
  if (!step) return null;
  const first = steps[0]?.at ?? 0;
  const { won, missed, omitted } = election;
  const fileName = `election-${label.replaceAll(/[^\w.-]+/g, '-')}`;
  const title = won ? `${won.leader} becomes leader of ${label} in term ${won.term}` : `${label} elects a leader`;
  const saveClip = async () => {
    const { electionClip } = await import('./election-clip.tsx');
    setSaving(true);
    await saveImage(`${fileName}.gif`, () => electionClip(title, steps, scenes));
    setSaving(false);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const moves: Record<string, number> = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: steps.length - 1 };
    const to = moves[event.key];
    if (to === undefined) return;
    event.preventDefault();
    const wanted = Math.min(steps.length - 1, Math.max(0, to));
    go(wanted);
    event.currentTarget.querySelectorAll('button')[wanted]?.focus();
  };
  return (
    <section className={styles.body} aria-label={`Election of ${label}`}>
      <div className={styles.main}>
        <header className={styles.head}>
          <h2 className="fs-15 fw-semi">{title}</h2>
          <span className="text-2">
            {clockMs((steps.findLast(({ kind }) => kind === 'leader' || kind === 'request') ?? step).at)}
          </span>
          <span className={cx('line end', 'press-only')}>
            <Menu
              label="Save for a slide"
              placement="bottom end"
              groups={[
                {
                  entries: [
                    { id: 'gif', label: 'Animation (GIF)', detail: 'step by step', onSelect: () => void saveClip() },
                    {
                      id: 'png',
                      label: 'Picture (PNG)',
                      detail: 'all steps',
                      onSelect: () => void savePng(`${fileName}.png`, electionDiagram(election, label)),
                    },
                    {
                      id: 'svg',
                      label: 'Picture (SVG)',
                      detail: 'all steps',
                      onSelect: () => void saveFile(`${fileName}.svg`, electionDiagram(election, label)),
                    },
                  ],
                },
              ]}
            >
              <Button size="sm" icon="download" trailing="chevron-down" isDisabled={isSaving}>
                {isSaving ? 'Creating the animation …' : 'Save for a slide'}
              </Button>
            </Menu>
          </span>
        </header>
        <div className={styles.drawing}>
          <ElectionDrawing step={step} scene={scenes[index] ?? []} travelMs={travelMs} />
        </div>
        <div className={styles.words}>
          <p className={styles.sentence}>{step.sentence}</p>
          {step.why && <p className="text-2">{step.why}</p>}
          {!step.isOrderKnown && (
            <p className="text-late">
              Steps {index} and {index + 1} do not depend on each other. Which one was first is not known.
            </p>
          )}
        </div>
        <div className={cx(styles.controls, 'press-only')}>
          <Button icon="chevron-left" isDisabled={index === 0} onPress={() => go(index - 1)}>
            Back
          </Button>
          <Button icon={isPlaying ? 'pause' : 'play'} variant="primary" onPress={play}>
            {isPlaying ? 'Pause' : 'Play'}
          </Button>
          <Button trailing="chevron-right" isDisabled={isLast} onPress={() => go(index + 1)}>
            Next
          </Button>
          <Segmented
            label="Speed"
            options={SLOWDOWNS.map((slowdown) => ({ id: String(slowdown), label: `1/${slowdown}` }))}
            value={String(slowdown)}
            onChange={(id) => setSlowdown(Number(id) as Slowdown)}
          />
          <span className="text-3 fs-12">Long waits are shortened.</span>
        </div>
      </div>
      <ol className={styles.steps} aria-label="Steps" onKeyDown={onKeyDown}>
        {steps.map((step, i) => (
          <li key={`${step.at}${step.kind}${step.node}`}>
            <button
              type="button"
              className={cx(styles.step, i === index && styles.current)}
              aria-current={i === index ? 'step' : undefined}
              tabIndex={i === index ? 0 : -1}
              onClick={() => go(i)}
            >
              <span className={styles.number}>{i + 1}</span>
              <span className="grow">{step.sentence}</span>
              <span className={styles.time}>{step.kind !== 'open' && `+${exactLength(step.at - first)}`}</span>
            </button>
          </li>
        ))}
        {omitted > 0 && <li className={styles.rest}>{omitted} earlier messages are left out.</li>}
        {missed.length > 0 && <li className={styles.rest}>Jetlab may have missed votes for {missed.join(', ')}.</li>}
      </ol>
    </section>
  );
}
