import type { MouseEvent, ReactNode } from 'react';
import { hrefOf } from '#renderer/ui/target-path.ts';
import { navigate } from './route.ts';

interface PathLinkProps {
  to: string;
  /** Called before the navigation. */
  onGo?: (() => void) | undefined;
  children: ReactNode;
  className?: string | undefined;
  'aria-current'?: 'page' | undefined;
  'data-point'?: string | undefined;
}

/**
 * A link that navigates within the window without reloading the page. A click with Ctrl, Cmd or Shift is left to the
 * browser, which opens a new tab or window.
 */
export function PathLink({
  to,
  onGo,
  children,
  className,
  'aria-current': current,
  'data-point': point,
}: PathLinkProps) {
  const go = (event: MouseEvent) => {
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.button !== 0) return;
    event.preventDefault();
    onGo?.();
    navigate(to);
  };
  return (
    <a href={hrefOf(to)} onClick={go} className={className} aria-current={current} data-point={point}>
      {children}
    </a>
  );
}
