import { checkSubject } from '#basics/subject/subject.ts';
import { formatBytes, formatLimitBytes } from '#basics/text/bytes.ts';
import type { StreamConfig, Traffic } from '#features/config/model/stream/index.ts';
import { useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { UnitInput } from '#renderer/ui/UnitInput.tsx';
import styles from './EstimatePanel.module.css';
import { growthOf } from './growth.ts';
import { GrowthChart } from './GrowthChart.tsx';

interface EstimatePanelProps {
  config: StreamConfig;
  traffic: Traffic;
  onTraffic: (traffic: Traffic) => void;
  /** The stream's current traffic, if it can be measured. */
  measured: Traffic | null;
}

const DAY = 86_400;
const rateUnits = [{ id: 'rate', label: 'msg/s', factor: 1 }];
const sizeUnits = [{ id: 'B', label: 'B', factor: 1 }];

/**
 * The panel that estimates a stream's growth from the expected traffic: its bytes per day, when it will be full, and
 * how much storage it will use by then.
 */
export function EstimatePanel({ config, traffic, onTraffic, measured }: EstimatePanelProps) {
  const growth = growthOf(config, traffic);
  const perDay = growth.bytesPerSecond * DAY;
  return (
    <section className="rigid band" aria-label="Estimate">
      <div className={styles.head}>
        <h3>Estimate</h3>
        {measured ? (
          <Button size="sm" variant="quiet" onPress={() => onTraffic(measured)}>
            Use measured values
          </Button>
        ) : (
          <MeasureButton subjects={config.subjects ?? []} onTraffic={onTraffic} />
        )}
        <span className={styles.rate}>
          <UnitInput
            size="sm"
            label="Unit of rate"
            aria-label="Messages per second"
            value={traffic.rate}
            units={rateUnits}
            onChange={(rate) => onTraffic({ ...traffic, rate: Math.max(0, rate) })}
          />
        </span>
        <span className={styles.size}>
          <UnitInput
            size="sm"
            label="Unit of size"
            aria-label="Bytes per message"
            value={traffic.size}
            units={sizeUnits}
            onChange={(size) => onTraffic({ ...traffic, size: Math.max(0, size) })}
          />
        </span>
      </div>
      <dl className={styles.figures}>
        <div>
          <dd>{formatBytes(perDay)}</dd>
          <dt>per day, one replica</dt>
        </div>
        <div>
          <dd>{formatBytes(perDay * growth.replicas)}</dd>
          <dt>per day, R{growth.replicas}</dt>
        </div>
        <div>
          <dd>{growth.ceiling === null ? 'no limit' : formatLimitBytes(growth.ceiling * growth.replicas)}</dd>
          <dt>
            {config.storage === 'memory' ? 'memory' : 'disk'} {growth.by === 'max_age' ? 'after max age' : 'when full'}
          </dt>
        </div>
      </dl>
      <GrowthChart growth={growth} />
    </section>
  );
}

interface MeasureButtonProps {
  subjects: readonly string[];
  onTraffic: (traffic: Traffic) => void;
}

const SECONDS = 5;

/** Listens to the subjects of the planned stream and uses the measured traffic for the estimate. */
function MeasureButton({ subjects, onTraffic }: MeasureButtonProps) {
  const measure = useCall('stream.measure');
  const usable = subjects.filter((subject) => checkSubject(subject).length === 0).slice(0, 50);
  const run = async () => {
    const found = await measure.call({ subjects: usable, seconds: SECONDS });
    if (found === undefined) return;
    if (found.messages > 0) onTraffic({ rate: Math.max(1, Math.round(found.rate)), size: found.size });
    const title =
      found.messages === 0 ? 'No messages on these subjects' : `${counted(found.messages, 'message')} measured`;
    toast({ tone: 'plain', icon: 'live', title, text: `Jetlab listened for ${SECONDS} s.` });
  };
  if (usable.length === 0) return null;
  return (
    <Button size="sm" variant="quiet" busy={measure.isBusy} onPress={() => void run()}>
      {measure.error === null ? 'Measure' : 'Measure again'}
    </Button>
  );
}
