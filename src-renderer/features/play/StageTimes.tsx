import { formatLength } from '#basics/text/elapsed.ts';
import { listed } from '#features/design/model/system/cards.ts';
import { rateText } from '#features/design/model/system/drawing.ts';
import { MAX_INSTANCES } from '#features/play/model/status.ts';
import { describeBacklog, nameOfWay } from '#features/play/model/time-words.ts';
import type { Spread } from '#features/play/model/times.ts';
import { shown } from '#renderer/features/design/document/design-files.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { usePlay } from './play-state.ts';
import styles from './Play.module.css';
import { throughText } from './row-lines.ts';

const MAX_STAGES = 4;

/** How long the messages of a service wait and are worked on, and how many instances would keep up. */
export function StageTimes({ service }: { service: string }) {
  const host = useHost();
  const status = usePlay((state) => state.status);
  const stages = status?.times.stages.filter((stage) => stage.service === service) ?? [];
  const { instances = 1 } = status?.services.find(({ name }) => name === service)?.knobs ?? {};
  const needed = stages[0]?.instancesNeeded ?? null;
  if (stages.length === 0) return null;
  const start = (wanted: number) =>
    shown(`Jetlab could not change ${service}`, async () => {
      await host.call('play.setService', { name: service, patch: { instances: wanted } });
    });

  return (
    <Section title="Time" end={<span className="text-3 fs-11">median, p99</span>}>
      {stages.slice(0, MAX_STAGES).map((stage) => (
        <Facts
          key={stage.row}
          rows={[
            ...(stages.length > 1 ? [['Input', listed(stage.subjects, 1) || throughText(stage.through)] as const] : []),
            [
              'Waiting',
              stage.stalledMs === null ? spreadText(stage.waitMs) : `the oldest for ${formatLength(stage.stalledMs)}`,
            ],
            ['Work', spreadText(stage.workMs)],
            ['Handles', `${rateText(stage.handledPerSecond)} of ${rateText(stage.arrivingPerSecond)}`],
            ...(describeBacklog(stage) === '' ? [] : [['Backlog', describeBacklog(stage)] as const]),
          ]}
        />
      ))}
      {needed !== null && (
        <p className={styles.needed}>
          {counted(needed, 'instance keeps', 'instances keep')} up.
          {needed > instances && needed <= MAX_INSTANCES && (
            <Button size="sm" icon="plus" onPress={() => void start(needed)}>
              Run {needed} instances
            </Button>
          )}
        </p>
      )}
    </Section>
  );
}

/** The times from end to end, the slowest first. */
export function WayTimes() {
  const ways = usePlay((state) => state.status?.times.ways);
  if (!ways?.length) return null;
  return (
    <Section title="End to end" end={<span className="text-3 fs-11">median, p99</span>}>
      <Facts
        rows={[...new Map(ways.toReversed().map((way) => [nameOfWay(way), spreadText(way.totalMs)]))]
          .slice(-MAX_STAGES)
          .toReversed()}
      />
    </Section>
  );
}

function spreadText(ms: Spread | null): string {
  return ms === null ? count(null) : `${formatLength(ms.median)}, ${formatLength(ms.p99)}`;
}
