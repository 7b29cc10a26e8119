import { useLayoutEffect, useState, type MouseEvent } from 'react';
import styles from './BarLinks.module.css';
import { cx } from './cx.ts';
import { count } from './figures.ts';
import { IconButton } from './IconButton.tsx';
import { Menu } from './Menu.tsx';
import { hrefOf } from './target-path.ts';
import { useSize } from './use-size.ts';

export interface BarLink {
  to: string;
  label: string;
  count?: number | undefined;
  isCurrent: boolean;
  'data-point'?: string | undefined;
}

interface BarLinksProps {
  label: string;
  links: readonly BarLink[];
  /** Navigates without reloading the page. */
  onGo: (to: string) => void;
}

/**
 * Links to the views of one screen, shown in its `ScreenBar`. Each view has its own URL. If the links do not fit, a
 * menu lists them all.
 */
export function BarLinks({ label, links, onGo }: BarLinksProps) {
  const go = (event: MouseEvent, to: string) => {
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.button !== 0) return;
    event.preventDefault();
    onGo(to);
  };
  const [nav, { width }] = useSize<HTMLElement>();
  const [isCut, setCut] = useState(false);
  // Measure again only when the labels or the bar's width change, because reading a width forces a layout.
  const words = links.map((link) => `${link.label} ${link.count ?? ''}`).join();
  const current = links.findIndex((link) => link.isCurrent);
  useLayoutEffect(() => {
    const { scrollWidth = 0, clientWidth = 0, children } = nav.current ?? {};
    setCut(scrollWidth > clientWidth);
    if (scrollWidth > clientWidth) children?.[current]?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [nav, width, words, current]);
  return (
    <>
      <nav ref={nav} aria-label={label} className={cx(styles.links, isCut && styles.cut)}>
        {links.map((link) => (
          <a
            key={link.to}
            href={hrefOf(link.to)}
            className={styles.link}
            data-point={link['data-point']}
            aria-current={link.isCurrent ? 'page' : undefined}
            onClick={(event) => go(event, link.to)}
          >
            {link.label}
            {link.count !== undefined && <span className="text-3 fs-11 fw-regular">{count(link.count)}</span>}
          </a>
        ))}
      </nav>
      {isCut && (
        <Menu
          label={label}
          groups={[
            {
              entries: links.map(({ to, label: name, isCurrent }) => ({
                id: to,
                label: name,
                isChosen: isCurrent,
                onSelect: () => onGo(to),
              })),
            },
          ]}
        >
          <IconButton icon="chevron-down" label={`All: ${label}`} />
        </Menu>
      )}
    </>
  );
}
