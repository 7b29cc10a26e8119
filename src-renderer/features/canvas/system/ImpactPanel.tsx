import type { Impact } from '#features/canvas/model/impact.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import styles from './SystemView.module.css';

/**
 * A hypothetical outage whose effects the system map shows: either some of the map's elements, or a node. A `node` of
 * `null` means any single node.
 */
export type Stopped = { label: string; elements: readonly ElementId[] } | { node: string | null };

interface ImpactPanelProps {
  stopped: Stopped;
  impact: Impact;
  onClose: () => void;
}

/** Lists in sentences what a hypothetical outage would affect. The system map marks the same effects. */
export function ImpactPanel({ stopped, impact: { effects }, onClose }: ImpactPanelProps) {
  const title =
    'node' in stopped
      ? `If ${stopped.node ?? 'one node'} stops`
      : stopped.elements.length === 1
        ? `If ${stopped.label} stops`
        : `Without ${stopped.label}`;
  return (
    <section className={styles.impact} aria-label={title}>
      <header>
        <h2>{title}</h2>
        <p className="text-3">
          {'node' in stopped ? 'While the other nodes run.' : 'The direct effects, by the design.'}
        </p>
      </header>
      <ul aria-live="polite">
        {effects.map(({ tone, text }) => (
          <li key={text}>
            <span className={tone === 'down' ? 'text-down' : 'text-late'}>
              <Icon name={tone === 'down' ? 'down' : 'warn'} size={14} />
            </span>
            {text}
          </li>
        ))}
        {effects.length === 0 && (
          <li>
            {'node' in stopped ? 'No stream of the design stops or pauses.' : 'Nothing else in the design stops.'}
          </li>
        )}
      </ul>
      <IconButton icon="close" size="sm" label="Show the system as it runs" onPress={onClose} />
    </section>
  );
}
