import { describeExposure } from '#features/listener/model/state.ts';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import styles from './listener.module.css';

/** A warning chip, shown on every screen while other machines can reach the lab. A click opens the Listeners tab. */
export function NetworkChip() {
  const openOn = useTopic('listener.state', null)?.openOn;
  if (!openOn) return null;
  return (
    <button type="button" className={styles.chip} onClick={() => navigate('/connections/listeners')}>
      <Chip kind="late" icon="warn" title={describeExposure(openOn)}>
        Open to the network
      </Chip>
    </button>
  );
}
