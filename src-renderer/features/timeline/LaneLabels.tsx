import { visibleText } from '#basics/text/visible-text.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { FoldButton } from './FoldButton.tsx';
import styles from './LaneLabels.module.css';
import { LiveMark } from './LiveMark.tsx';
import { LANES } from './plot-hits.ts';
import { PROGRAM_LANE_HEIGHT, type ProgramLane } from './program-lanes.ts';

const lanes: { lane: keyof typeof LANES; icon: IconName; label: string; title: string }[] = [
  {
    lane: 'actions',
    icon: 'bolt',
    label: 'Actions',
    title: 'Your actions. A hatched bar shows how long a fault lasts.',
  },
  { lane: 'elections', icon: 'leader', label: 'Elections', title: 'New leaders, and quorum lost and regained.' },
  {
    lane: 'advisories',
    icon: 'info',
    label: 'Advisories',
    title: 'Messages from the servers and from Jetlab’s supervisor.',
  },
  { lane: 'publish', icon: 'send', label: 'Publish', title: 'The publish load, and gaps without acks.' },
];

/** Shows the names of the timeline's lanes, and whether the plot is live. */
export function LaneLabels({ programs }: { programs: readonly ProgramLane[] }) {
  const isPast = useMoment((state) => state.moment.at === 'past');
  return (
    <div className={styles.labels}>
      <div className={styles.head}>
        <FoldButton isOpen />
        {!isPast && <h2 className={styles.name}>Timeline</h2>}
        <span className="end">
          <LiveMark />
        </span>
      </div>
      {lanes.map(({ lane, icon, label, title }) => (
        <div key={lane} className={styles.lane} style={{ height: LANES[lane].height }} title={title}>
          <Icon name={icon} size={14} />
          <span>{label}</span>
        </div>
      ))}
      {programs.map(({ label, programs: names }) => (
        <div key={label} className={styles.lane} style={{ height: PROGRAM_LANE_HEIGHT }} title={names.join(', ')}>
          <Icon name="terminal" size={14} />
          <span className="ellipsis">{visibleText(label)}</span>
        </div>
      ))}
    </div>
  );
}
