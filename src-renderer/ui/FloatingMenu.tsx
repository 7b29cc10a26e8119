import { useRef } from 'react';
import { Popover } from 'react-aria-components/Popover';
import { cx } from './cx.ts';
import list from './List.module.css';
import { MenuList, type MenuGroup } from './Menu.tsx';

interface FloatingMenuProps {
  label: string;
  groups: readonly MenuGroup[];
  /** Position in the window, in CSS pixels. */
  at: { x: number; y: number };
  onClose: () => void;
}

/** A menu at the pointer, or below the focused element. */
export function FloatingMenu({ label, groups, at, onClose }: FloatingMenuProps) {
  const anchor = useRef<HTMLSpanElement>(null);
  return (
    <>
      <span ref={anchor} className={cx(list.anchor)} style={{ left: at.x, top: at.y }} aria-hidden="true" />
      <Popover
        isOpen
        triggerRef={anchor}
        onOpenChange={(open) => {
          if (!open) onClose();
        }}
        placement="bottom start"
        offset={2}
        className={cx(list.popover)}
      >
        <MenuList label={label} groups={groups} onClose={onClose} autoFocus="first" />
      </Popover>
    </>
  );
}
