import { isApple, menuEntry, runAction, shownKeys, useActionTools, useToolsNow } from '#renderer/actions/index.ts';
import { NetworkChip } from '#renderer/features/listener/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { BrandMark } from '#renderer/ui/BrandMark.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { appMenu } from './app-menu.tsx';
import { ConnectionSwitcher } from './ConnectionSwitcher.tsx';
import { HealthPill } from './HealthPill.tsx';
import { HistoryButtons } from './History.tsx';
import styles from './TopBar.module.css';
import { toggleProjector, toggleTheme } from './window-actions.ts';

/**
 * The top bar: brand, connection, health, search and appearance settings. Dragging its empty area moves a desktop
 * window.
 */
export function TopBar() {
  const tools = useToolsNow();
  const openPalette = useView((view) => view.openPalette);
  const run = (action: typeof toggleTheme) => void runAction(action, null, tools()).catch(() => {});
  return (
    <header className={styles.top} data-region="top">
      <div className={styles.side}>
        <span className={styles.brand}>
          <BrandMark />
          Jetlab
        </span>
        <ConnectionSwitcher />
        {currentTarget() === null && <HealthPill />}
        {currentTarget() === null && <NetworkChip />}
      </div>
      {window.jetlab && (
        <span className={styles.history}>
          <HistoryButtons />
        </span>
      )}
      <button
        type="button"
        className={styles.search}
        {...pointMark('top.search')}
        onClick={() => openPalette()}
        aria-keyshortcuts={isApple ? 'Meta+K' : 'Control+K'}
      >
        <Icon name="search" size={14} />
        Search or run a command
        <Keys keys={shownKeys('Mod+K')} />
      </button>
      <div className={cx(styles.side, styles.end)}>
        <IconButton
          icon="projector"
          iconSize={16}
          label={toggleProjector.title(null)}
          keys={toggleProjector.keys ? shownKeys(toggleProjector.keys) : undefined}
          onPress={() => run(toggleProjector)}
        />
        <IconButton
          icon="theme"
          iconSize={16}
          label={toggleTheme.title(null)}
          keys={toggleTheme.keys ? shownKeys(toggleTheme.keys) : undefined}
          onPress={() => run(toggleTheme)}
        />
        <AppMenu />
      </div>
    </header>
  );
}

/**
 * The desktop app's menu as a button in the top bar. Shown on Windows and Linux, where the window has no native menu.
 */
function AppMenu() {
  const tools = useActionTools();
  const { desktop } = tools.world;
  if (!desktop || desktop.hasMenu) return null;
  const groups = appMenu.map(({ actions, ...group }) => ({
    ...group,
    entries: actions.map((action) => ({
      ...menuEntry(action, null, tools),
      ...(action.id === 'window.quit' && action.detail && { detail: action.detail(null, tools.world) }),
    })),
  }));
  return (
    <Menu label="Jetlab" groups={groups} placement="bottom end">
      <IconButton icon="more" iconSize={16} label="Menu" />
    </Menu>
  );
}
