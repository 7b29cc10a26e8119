import { useRef, type ReactNode } from 'react';
import { cx } from './cx.ts';
import { IconButton } from './IconButton.tsx';
import styles from './Inspector.module.css';
import { useFocusBack } from './screen-focus.ts';

interface InspectorProps {
  /** The region's name for assistive technology. */
  label: string;
  /** The content of the header: an icon or a node's name badge, the title and the state. */
  head: ReactNode;
  onClose?: (() => void) | undefined;
  children: ReactNode;
  /** A footer that stays in view while the content scrolls, such as the buttons of a form. */
  foot?: ReactNode;
  /** 348 or 392 px. */
  width?: 'md' | 'lg';
  'data-point'?: string | undefined;
}

/**
 * The panel at the right of a screen: a header, then tabs or sections. In windows narrower than 1280 px it overlays the
 * content.
 */
export function Inspector(props: InspectorProps) {
  const { label, head, onClose, children, foot, width = 'md', 'data-point': point } = props;
  const panel = useRef<HTMLElement>(null);
  useFocusBack(panel);
  return (
    <aside
      ref={panel}
      className={cx(styles.inspector, width === 'lg' && styles.lg)}
      aria-label={label}
      data-region="inspector"
      data-point={point}
    >
      <header className={styles.head}>
        {head}
        {onClose && (
          <span className="end">
            <IconButton icon="close" label="Close" keys="Ctrl I" onPress={onClose} />
          </span>
        )}
      </header>
      <div className={styles.body}>{children}</div>
      {foot && <footer className={styles.foot}>{foot}</footer>}
    </aside>
  );
}

interface SectionProps {
  title?: ReactNode;
  /** Content at the right end of the title row. */
  end?: ReactNode;
  children: ReactNode;
}

/** A section of an inspector. A thin line separates it from the next section. */
export function Section({ title, end, children }: SectionProps) {
  return (
    <section className={styles.section}>
      {(title || end) && (
        <h3 className={styles.title}>
          {title}
          {end && <span className="fw-regular end">{end}</span>}
        </h3>
      )}
      {children}
    </section>
  );
}
