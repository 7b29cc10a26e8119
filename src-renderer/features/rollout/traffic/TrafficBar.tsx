import { useEffect } from 'react';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import type { SlotProps } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { count, percent } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './TrafficBar.module.css';

/**
 * Shows the state of the live traffic sampling and of the simulation. It also lists subjects that were seen on the
 * servers but are missing from the design.
 */
export function TrafficBar({ id, showsRates }: SlotProps['designer.traffic']) {
  const isSampled = useLive((state) => state.isTrafficOn);
  const traffic = useTopic(isSampled ? 'design.traffic' : null, { id });
  useEffect(() => {
    useLive.setState({ traffic: isSampled ? traffic : undefined });
    return () => useLive.setState({ traffic: undefined });
  }, [isSampled, traffic]);
  const isOn = isSampled && showsRates;
  const simulation = useTopic('design.simulation', null);
  const stop = useCall('design.stopSimulation');
  const runs = simulation?.at === 'running';
  const failed = simulation?.at === 'ended' && simulation.failure !== null;
  if (!runs && !isOn && !failed) return null;
  return (
    <div className={styles.bar} role="status">
      {runs && (
        <>
          <Icon name="play" size={14} />
          <span>
            Simulation: {count(Math.round(simulation.perSecond))} of {count(Math.round(simulation.wantedPerSecond))}{' '}
            msg/s, {count(simulation.published)} published
          </span>
          <Button size="sm" icon="stop" onPress={() => void stop.call(null)}>
            Stop
          </Button>
        </>
      )}
      {failed && <span className="text-down">The simulation failed: {simulation.failure}</span>}
      {isOn && traffic?.at === 'on' && (
        <span>
          Live: {count(Math.round(traffic.perSecond))} msg/s
          {traffic.sampled < 1 ? `, ${percent(traffic.sampled * 100)} analysed` : ''}
        </span>
      )}
      {isOn && traffic?.at !== 'on' && <span>Waiting for live traffic</span>}
      {isOn && traffic && traffic.unplanned.length > 0 && (
        <span title={traffic.unplanned.map((item) => `${item.subject} ${Math.round(item.perSecond)}/s`).join('\n')}>
          Not in the plan:{' '}
          <span className="mono">
            {traffic.unplanned
              .slice(0, 3)
              .map((item) => item.subject)
              .join(', ')}
          </span>
          {traffic.unplanned.length > 3 && ` and ${count(traffic.unplanned.length - 3)} more`}
        </span>
      )}
    </div>
  );
}
