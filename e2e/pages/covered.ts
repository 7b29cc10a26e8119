import type { Page } from '@playwright/test';

/** Window sizes: a small 4:3 projector, a small 16:9 projector, and a laptop. */
export const SIZES = [
  { width: 1_024, height: 768 },
  { width: 1_280, height: 720 },
  { width: 1_440, height: 900 },
];

/**
 * Returns a description of each problem that hides an element matching `selector`: it is covered by another element, or
 * it is clipped. A scrollable element counts as visible if enough of it is in view.
 */
export function whatCovers(page: Page, selector: string): Promise<string[]> {
  return page.evaluate((wanted) => {
    const targets = [...document.querySelectorAll<HTMLElement>(wanted)].filter((item) => item.checkVisibility());
    if (targets.length === 0) return [`${wanted} is not there`];
    const nameOf = (one: Element) =>
      `${one.getAttribute('data-point') ?? one.getAttribute('aria-label') ?? one.tagName} “${one.textContent.slice(0, 40)}”`;
    const paints = (one: Element) =>
      !/^rgba\(.*, 0\)$/.test(getComputedStyle(one).backgroundColor) ||
      [...one.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim());

    // Hit testing skips elements with `pointer-events: none`, but they can still cover others.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('* { pointer-events: auto !important }');
    document.adoptedStyleSheets.push(sheet);
    const inert = [...document.querySelectorAll<HTMLElement>('[inert]')];
    for (const item of inert) item.inert = false;

    const found = new Set<string>();
    for (const target of targets) {
      const box = target.getBoundingClientRect();
      const shares = [0.06, 0.25, 0.5, 0.75, 0.94];
      const spots = shares.flatMap((x) => shares.map((y) => [box.x + x * box.width, box.y + y * box.height] as const));
      let seen = 0;
      for (const [x, y] of spots) {
        const stack = document.elementsFromPoint(x, y);
        const at = stack.findIndex((item) => target.contains(item));
        if (at >= 0) seen += 1;
        const over = stack
          .slice(0, Math.max(0, at))
          .find(
            (item) => paints(item) && !item.contains(target) && !item.closest('[data-lesson-ring], [role="tooltip"]'),
          );
        if (over) found.add(`${nameOf(over)} covers ${nameOf(target)}`);
      }
      const isLong = box.height > 300 && !target.matches('[data-point="stage"], [data-point^="node."]');
      if (seen < (isLong ? 10 : spots.length)) found.add(`${nameOf(target)} is cut off`);
    }

    for (const item of inert) item.inert = true;
    document.adoptedStyleSheets.pop();
    return [...found];
  }, selector);
}

/**
 * Returns a description of each unreadable text in the elements that match `selector`. A text is unreadable if it is
 * cut off, or if its font size is less than `leastShare` of the window's height.
 */
export function whatIsUnreadable(page: Page, selector: string, leastShare: number): Promise<string[]> {
  return page.evaluate(
    ([wanted, least]) =>
      [...document.querySelectorAll<HTMLElement>(wanted)].flatMap((box) => {
        const isCut = box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1;
        const small = [...box.querySelectorAll<HTMLElement>('*')].flatMap((item) => {
          const text = [...item.childNodes].find(
            (node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim(),
          );
          if (!text || !item.checkVisibility() || item.closest('.visually-hidden')) return [];
          const size = parseFloat(getComputedStyle(item).fontSize) * item.currentCSSZoom;
          // In a window narrower than 16:9, the width limits the picture. So compare with the height of a 16:9 picture
          // of that width.
          const height = Math.min(innerHeight, (innerWidth * 9) / 16);
          return size < height * least ? [`“${text.textContent?.slice(0, 40)}” has ${size.toFixed(1)} px`] : [];
        });
        return [...(isCut ? [`“${box.textContent.slice(0, 40)}” is cut off`] : []), ...small.slice(0, 1)];
      }),
    [selector, leastShare] as const,
  );
}
