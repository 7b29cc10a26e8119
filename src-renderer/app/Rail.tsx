import type { MouseEvent } from 'react';
import { Focusable } from 'react-aria-components/Focusable';
import { shownKeys } from '#renderer/actions/index.ts';
import type { Screen } from '#renderer/features/feature.ts';
import { useHost } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { hrefOf } from '#renderer/ui/target-path.ts';
import { Tooltip } from '#renderer/ui/Tooltip.tsx';
import styles from './Rail.module.css';
import { homeOf, screens } from './screens.tsx';

interface RailProps {
  current: Screen;
}

/**
 * The navigation rail, with the icon and label of every available screen. Below 1100 px, tooltips replace the labels.
 */
export function Rail({ current }: RailProps) {
  const links = (at: Screen['at']) =>
    screens
      .filter((screen) => screen.at === at)
      .map((screen) => <RailLink key={screen.path} screen={screen} isCurrent={screen === current} />);
  return (
    <nav className={styles.rail} aria-label="Screens" data-region="rail">
      {links('top')}
      <span className="grow" />
      {links('foot')}
    </nav>
  );
}

function RailLink({ screen, isCurrent }: { screen: Screen; isCurrent: boolean }) {
  const host = useHost();
  const path = `/${screen.path}`;
  const go = (event: MouseEvent) => {
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.button !== 0) return;
    event.preventDefault();
    navigate(homeOf(screen, host));
  };
  return (
    <Tooltip content={screen.title} keys={shownKeys(screen.keys)} placement="right">
      <Focusable>
        <a
          href={hrefOf(path)}
          role="link"
          onClick={go}
          className={cx(styles.link, isCurrent && styles.current)}
          data-point={`rail.${screen.path}`}
          aria-current={isCurrent ? 'page' : undefined}
        >
          <Icon name={screen.icon} size={20} />
          <span className={styles.label}>{screen.title}</span>
          {screen.badge && <screen.badge />}
        </a>
      </Focusable>
    </Tooltip>
  );
}
