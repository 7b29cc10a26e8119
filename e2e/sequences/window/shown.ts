import type { Page } from '@playwright/test';

/** What a window shows, by the names that it gives to assistive technology. Numbers have no separators. */
export interface Shown {
  /** The rows of each table, from its column titles to their texts. */
  tables: Record<string, Record<string, string>[] | undefined>;
  /** Each strip of figures. */
  figures: Record<string, Record<string, string> | undefined>;
  /** The rows of each tree. */
  trees: Record<string, string[] | undefined>;
  /** The text of each named region. */
  regions: Record<string, string | undefined>;
  /** The text of the whole screen. */
  text: string;
}

export function shownIn(page: Page): Promise<Shown> {
  return page.evaluate(() => {
    const all = (selector: string, root: ParentNode = document) =>
      [...root.querySelectorAll<HTMLElement>(selector)].filter((one) => one.checkVisibility());
    const textOf = (one: HTMLElement | null | undefined) =>
      (one?.innerText ?? '')
        .replaceAll(/(?<=\d),(?=\d{3})/g, '')
        .replaceAll(/\s+/g, ' ')
        .trim();
    const editorsIn = (region: HTMLElement) =>
      all('*', region).flatMap(({ shadowRoot }) => (shadowRoot ? all('.cm-content', shadowRoot) : []));
    const named = <T>(selector: string, read: (one: HTMLElement) => T) =>
      Object.fromEntries(
        all(selector)
          .toReversed()
          .map((one) => [one.ariaLabel ?? '', read(one)]),
      );
    return {
      tables: named('[role=grid]', (grid) => {
        const titles = all('[role=columnheader]', grid).map(textOf);
        // A list also draws some rows above its view.
        const top = grid.querySelector('[role=rowgroup]')?.getBoundingClientRect().top ?? 0;
        const rows = all('[role=rowgroup] [role=row]', grid).filter(
          (row) => row.getBoundingClientRect().bottom > top + 1,
        );
        return rows.map((row) =>
          Object.fromEntries(all('[role=gridcell]', row).map((cell, at) => [titles[at] ?? '', textOf(cell)])),
        );
      }),
      figures: named('dl[aria-label]', (list) =>
        Object.fromEntries(
          all('dt', list).map((term) => [textOf(term), textOf(term.nextElementSibling as HTMLElement)]),
        ),
      ),
      trees: named('[role=tree]', (tree) => all('[role=treeitem]', tree).map(textOf)),
      regions: named(':is(section, aside, [role=region])[aria-label]', (region) =>
        [region, ...editorsIn(region)].map(textOf).join(' '),
      ),
      text: textOf(document.querySelector('main')),
    };
  });
}
