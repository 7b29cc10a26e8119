import { cx } from '#renderer/ui/cx.ts';
import styles from './SiteFrames.module.css';
import type { SiteFrame } from './topology/boxes.ts';

/** Draws a frame around the nodes of each region and edge of the lab. */
export function SiteFrames({ frames }: { frames: readonly SiteFrame[] }) {
  return frames.map(({ site, x, y, width, height }) => (
    <section
      key={site.name}
      aria-label={`${site.kind === 'edge' ? 'Edge' : 'Region'} ${site.name}`}
      className={cx(styles.frame, site.kind === 'edge' && styles.edge)}
      style={{ left: x, top: y, width, height }}
    >
      <h2>{site.name}</h2>
      <span>{site.kind === 'edge' ? 'edge, JetStream of its own' : 'region'}</span>
    </section>
  ));
}
