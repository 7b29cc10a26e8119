import { useEffect, type MouseEvent } from 'react';
import { create } from 'zustand';
import { FloatingMenu } from '#renderer/ui/FloatingMenu.tsx';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import type { ActionTools } from './action.ts';
import { useActionTools } from './use-action.ts';

interface OpenMenu {
  label: string;
  groups: (tools: ActionTools) => readonly MenuGroup[];
  at: { x: number; y: number };
}

const useMenu = create<{ open: OpenMenu | null }>()(() => ({ open: null }));
const close = (): void => useMenu.setState({ open: null });

/** The `onContextMenu` of an element that stands for a thing, such as a stream. It opens that thing's actions. */
export function contextMenu(label: string, groups: OpenMenu['groups']): (event: MouseEvent) => void {
  return (event) => {
    const target = event.target as Element;
    // React also passes on the events of a dialog or menu that the element has opened.
    if (event.defaultPrevented || !event.currentTarget.contains(target) || target.closest('input, textarea')) return;
    event.preventDefault();
    useMenu.setState({ open: { label, groups, at: { x: event.clientX, y: event.clientY } } });
  };
}

/** Draws the open context menu. */
export function ContextMenus() {
  const open = useMenu((state) => state.open);
  useEffect(() => {
    addEventListener('contextmenu', redirect, true);
    return () => removeEventListener('contextmenu', redirect, true);
  }, []);
  return open && <Menu key={JSON.stringify(open.at)} {...open} />;
}

function Menu({ label, groups, at }: OpenMenu) {
  return <FloatingMenu label={label} groups={groups(useActionTools())} at={at} onClose={close} />;
}

function redirect(event: globalThis.MouseEvent): void {
  const target = event.target as Element;
  if (!event.isTrusted) return;
  // An open menu covers the page. Another right click closes it, and means what is below.
  if (useMenu.getState().open !== null) {
    event.preventDefault();
    if (target.closest('[role="menu"]')) return;
    close();
    requestAnimationFrame(() =>
      askAt(document.elementFromPoint(event.clientX, event.clientY), event.clientX, event.clientY),
    );
    return;
  }
  // The menu key means the current row of a list that keeps the focus itself.
  const row = event.button === 2 ? null : document.getElementById(target.getAttribute('aria-activedescendant') ?? '');
  if (row === null || target.matches('input')) return;
  event.preventDefault();
  event.stopPropagation();
  const { left, bottom } = row.getBoundingClientRect();
  askAt(row, left + 24, bottom);
}

function askAt(element: Element | null, clientX: number, clientY: number): void {
  element?.dispatchEvent(new PointerEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY }));
}
