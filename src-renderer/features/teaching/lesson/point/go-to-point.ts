import { type PointName } from '#features/cluster/model/points.ts';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { pointOf } from '#features/teaching/model/lesson/points.ts';
import { uncover } from '#renderer/features/cluster/point/index.ts';
import { publishDrawer } from '#renderer/features/message/publish/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { findPoint } from '#renderer/state/points.ts';
import { resolvedPoint } from '../format.ts';
import { openScreen } from './open-screen.ts';

/** How long to wait for the element to appear while its screen loads. */
const TIMEOUT_MS = 5_000;

/**
 * Takes the user to the UI element that a lesson highlights. Navigates to the element's screen, opens the Publish
 * drawer if the element is in it, and focuses the element once it appears.
 */
export function goToPoint(point: PointName, run: LessonRun, host: HostClient): void {
  const name = resolvedPoint(point, run.places);
  if (pointOf(point).at.on === 'drawer') publishDrawer.open();
  else publishDrawer.close();
  const here = findPoint(name);
  if (here) return focusPoint(here);
  void openScreen(point, run, host);
  const until = performance.now() + TIMEOUT_MS;
  const from = document.activeElement;
  const poll = () => {
    const active = document.activeElement;
    // Give up if the user has moved the focus elsewhere in the meantime.
    if (active !== from && active !== document.body && active?.tagName !== 'H1') return;
    const element = findPoint(name);
    if (element) focusPoint(element);
    else if (performance.now() < until) requestAnimationFrame(poll);
  };
  requestAnimationFrame(poll);
}

const FOCUSABLE =
  'a[href], button:not([disabled]), input:not([disabled]), select:not([disabled]), textarea:not([disabled]), [tabindex]:not([tabindex="-1"])';

const FIELD = 'input:not([disabled], [type="checkbox"], [type="file"]), textarea:not([disabled])';

/**
 * Focuses the element if it is focusable. Otherwise focuses the first input in it, or else its first focusable
 * descendant.
 */
function focusPoint(element: HTMLElement): void {
  uncover(element);
  element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  const inside = (selector: string) => element.querySelector<HTMLElement>(selector);
  const target = element.matches(FOCUSABLE) ? element : (inside(FIELD) ?? inside(FOCUSABLE));
  (target ?? element).focus();
}
