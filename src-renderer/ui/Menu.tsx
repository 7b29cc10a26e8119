import type { ComponentProps, ReactElement } from 'react';
import { Header } from 'react-aria-components/Header';
import { Menu as AriaMenu, MenuItem, MenuSection, MenuTrigger } from 'react-aria-components/Menu';
import { Popover } from 'react-aria-components/Popover';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import { Keys } from './Kbd.tsx';
import list from './List.module.css';

export interface MenuEntry {
  id: string;
  label: string;
  icon?: IconName;
  /** Small text on the right, such as the reason why the entry is disabled. */
  detail?: string | undefined;
  keys?: string | undefined;
  /** Styles the entry as destructive. Its `onSelect` must ask for confirmation in a dialog. */
  danger?: boolean;
  isDisabled?: boolean;
  isChosen?: boolean;
  onSelect: () => void;
}

export interface MenuGroup {
  heading?: string;
  entries: readonly MenuEntry[];
}

export interface MenuFrameProps {
  /** The button that opens the menu. */
  children: ReactElement;
  placement?: 'bottom start' | 'bottom end' | 'top end' | 'top start';
}

interface MenuProps extends MenuFrameProps {
  label: string;
  groups: readonly MenuGroup[];
}

/**
 * A button that opens a menu. In the menu, the arrow keys move, typing jumps to a matching entry, and Esc closes it.
 */
export function Menu({ label, groups, ...frame }: MenuProps) {
  return <MenuFrame {...frame} list={<MenuList label={label} groups={groups} />} />;
}

/** A menu whose list the caller provides. The list is rendered only while the menu is open. */
export function MenuFrame({
  children,
  placement = 'bottom start',
  list: entries,
}: MenuFrameProps & { list: ReactElement }) {
  return (
    <MenuTrigger>
      {children}
      <Popover className={cx(list.popover)} offset={4} placement={placement}>
        {entries}
      </Popover>
    </MenuTrigger>
  );
}

interface MenuListProps extends Pick<ComponentProps<typeof AriaMenu>, 'onClose' | 'autoFocus'> {
  label: string;
  groups: readonly MenuGroup[];
}

/** The entries of a menu, for a popover. */
export function MenuList({ label, groups, ...rest }: MenuListProps) {
  const shown = groups.filter((group) => group.entries.length > 0);
  return (
    <AriaMenu className={cx(list.list, 'scales')} aria-label={label} {...rest}>
      {shown.map((group, index) => (
        <MenuSection
          key={group.heading ?? index}
          {...(group.heading ? {} : { 'aria-label': `${label}, part ${index + 1}` })}
        >
          {group.heading && <Header className={cx(list.heading)}>{group.heading}</Header>}
          {group.entries.map((entry) => (
            <MenuItem
              key={entry.id}
              id={entry.id}
              textValue={entry.label}
              isDisabled={entry.isDisabled ?? false}
              onAction={entry.onSelect}
              className={cx(list.item, entry.danger && list.danger)}
            >
              {entry.icon && <Icon name={entry.icon} size={14} />}
              {entry.label}
              {entry.detail && <span className={cx(list.detail)}>{entry.detail}</span>}
              {entry.keys && (
                <span className={cx(list.detail)}>
                  <Keys keys={entry.keys} />
                </span>
              )}
              {entry.isChosen && <Icon name="check" size={12} label="selected" className={list.tick} />}
            </MenuItem>
          ))}
        </MenuSection>
      ))}
    </AriaMenu>
  );
}
