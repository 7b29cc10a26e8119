import type { Page } from '@playwright/test';

/** Names each text of the topmost layer that something covers, or that is cut without a sign or a way to scroll. */
export function hiddenText(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    // The buttons of a row lie on its last cells while it has the pointer or the focus.
    const ROW_BUTTONS = '[role=row]:is(:hover, :focus-within) > [role=gridcell]:last-child:has(button)';
    const ABOVE = '[role=tooltip], [aria-label=Notifications], [data-lesson-ring]';
    // The head of a table scrolls sideways with its rows.
    const SCROLLED = '[role=rowgroup], [role=row]:has(+ [role=rowgroup].scrolls)';
    const layer =
      [...document.querySelectorAll('[role=dialog], [role=alertdialog], [role=menu]')].at(-1) ?? document.body;
    const texts = document.createTreeWalker(layer, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    const found = new Set<string>();
    while (texts.nextNode()) {
      const { parentElement: owner, textContent } = texts.currentNode;
      const words = textContent?.trim().slice(0, 40) ?? '';
      if (!owner || words.length < 3 || !owner.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
        continue;
      // A map is moved with the mouse, so its edge cuts what lies there.
      if (owner.closest(`${ABOVE}, .visually-hidden, svg, [role=application], [role=treegrid], [aria-hidden=true]`))
        continue;
      range.selectNodeContents(texts.currentNode);
      const text = range.getClientRects()[0];
      if (!text) continue;
      let { left, right, top, bottom } = text;
      let isSigned = false;
      let isMeant = false;
      for (let box: Element | null = owner; box; box = box.parentElement) {
        const { overflowX, overflowY, textOverflow, webkitLineClamp, position } = getComputedStyle(box);
        const edge = box.getBoundingClientRect();
        const isCut = edge.left > left + 1 || edge.right < right - 1 || edge.top > top + 3 || edge.bottom < bottom - 3;
        if (isCut && (overflowX !== 'visible' || overflowY !== 'visible')) {
          isMeant ||= webkitLineClamp !== 'none';
          isMeant ||= /auto|scroll/.test(overflowX + overflowY) || edge.width <= 1 || box.matches(SCROLLED);
          isSigned ||= textOverflow === 'ellipsis';
          [left, right] = [Math.max(left, edge.left), Math.min(right, edge.right)];
          [top, bottom] = [Math.max(top, edge.top), Math.min(bottom, edge.bottom)];
        }
        if (position === 'fixed') break;
      }
      if (isMeant) continue;
      const isCut = right - left < text.width - 2 || bottom - top < text.height - 6;
      if (isCut && (!isSigned || right - left < Math.min(32, text.width / 2))) found.add(`“${words}” is cut`);
      const over = isCut ? null : document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
      const layers = [];
      for (let one = over; one && !one.contains(owner); one = one.parentElement) layers.push(getComputedStyle(one));
      const isOpaque =
        layers.some(({ backgroundColor }) => backgroundColor.startsWith('rgb(')) &&
        layers.every(({ opacity }) => opacity !== '0');
      // Rows scroll beneath a sticky head.
      const isScrolled = layers.some(({ position }) => position === 'sticky');
      if (over && !owner.contains(over) && !over.closest(`${ABOVE}, ${ROW_BUTTONS}`) && isOpaque && !isScrolled)
        found.add(`“${over.textContent.slice(0, 30)}” covers “${words}”`);
    }
    return [...found];
  });
}
