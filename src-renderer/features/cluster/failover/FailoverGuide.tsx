import { useEffect, useEffectEvent } from 'react';
import type { PointName } from '#features/cluster/model/points.ts';
import { describeReadBack } from '#features/load/model/read-back.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { startNode } from '#renderer/actions/lab/index.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { isLoadActive } from '#renderer/state/load.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { useTimeline } from '#renderer/state/timeline.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { length } from '#renderer/ui/times.ts';
import { PointRing } from '../point/index.ts';
import { failoverStep, type FailoverStep } from './failover-step.ts';
import styles from './FailoverGuide.module.css';
import { useFailover } from './show-failover.ts';

/** Guides the user through a first failover: which button to hold, what happens then, and what to do next. */
export function FailoverGuide() {
  const begun = useFailover((state) => state.begun);
  return begun !== null && <Guide begunAt={begun.at} stream={begun.stream} />;
}

function Guide({ begunAt, stream }: { begunAt: number; stream: string }) {
  const group = useTopic('raft.groups', null)?.find(({ id }) => id === `stream/${stream}`);
  const faults = useTopic('fault.injections', null) ?? [];
  const load = useTopic('load.status', null);
  const nodes = useTopic('lab.snapshot', null)?.nodes ?? [];
  const elections = useTimeline((state) => state.log.events).filter(
    (event) => event.kind === 'leader.elected' && event.group === group?.id,
  );
  const step = failoverStep(begunAt, { group, faults, load, elections });
  // The guide outlasts a restart of its load, but must not return with an unrelated load much later.
  const leave = useEffectEvent(() => load !== undefined && !isLoadActive(load) && close());
  useEffect(() => () => void leave(), []);
  if (step === null || load?.at !== 'running' || load.plan.stream !== stream) return null;
  return (
    <div className={styles.guide} role="status" aria-label="Failover guide">
      <p className="grow">
        {wordsOf(step, stream)} {step.at === 'over' && <ReadBack key={step.kill} />}
      </p>
      {step.at === 'kill' && (
        <PointRing points={[`node.${step.leader}.kill` as PointName]} label="Hold to kill" onTaken={ignore} />
      )}
      {step.at === 'over' && (
        <>
          {nodes.some(({ name, state }) => name === step.killed && state.at !== 'ready') && (
            <ActionButton action={startNode} context={{ node: step.killed }} size="sm" />
          )}
          <Slot name="failover.more" />
        </>
      )}
      <IconButton icon="close" label="Close the guide" size="sm" onPress={close} />
    </div>
  );
}

/** The point of a failover: no acked message is missing. */
function ReadBack() {
  const { answer, error, isCurrent } = useAnswer('load.readBack', null);
  if (!isCurrent) return 'Jetlab reads the acked messages back …';
  if (error) return `Jetlab could not read the acked messages back: ${error.message}`;
  if (answer === null) return 'The load has not reported its acks, so Jetlab cannot read the messages back.';
  const words = describeReadBack(answer);
  return answer.missing > 0 ? <b className="text-down">{words}</b> : words;
}

const close = () => useFailover.setState({ begun: null });
const ignore = () => undefined;

function wordsOf(step: FailoverStep, stream: string): string {
  switch (step.at) {
    case 'kill':
      return `${step.leader} leads ${stream}. Hold its Kill −9 button.`;
    case 'follower':
      return `${step.killed} did not lead ${stream}, so publishing goes on. Start ${step.killed}, then kill ${step.leader}.`;
    case 'election':
      return `${step.killed === null ? 'The' : `${step.killed} is dead. The other`} nodes elect a leader, which takes 4 to 9 s. Publishers wait.`;
    case 'no-acks':
      return `${step.leader} is elected to lead ${stream}, but publishers still wait for their acks.`;
    case 'no-quorum':
      return `Too many nodes are dead to elect a leader of ${stream}. Start one of them.`;
    case 'other':
      return `A fault is set: ${step.fault}. Clear it to go on with the guide.`;
    case 'over':
      return `${step.leader} leads ${stream} now. ${step.waitedMs === null ? 'The load had no gap' : `Publishers waited ${length(step.waitedMs)}`}.`;
  }
}
