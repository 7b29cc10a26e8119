import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';

const THEMES = ['light', 'dark'] as const;
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa'];
/** The axe rules whose result depends on the colour theme. */
const COLOURS = ['color-contrast', 'link-in-text-block'];

/** Asserts that the page meets WCAG AA in these themes. */
export async function meetsAA(
  page: Page,
  name: string,
  themes: readonly (typeof THEMES)[number][] = THEMES,
): Promise<void> {
  for (const [at, theme] of themes.entries()) {
    await page.evaluate((chosen) => (document.documentElement.dataset['theme'] = chosen), theme);
    expect(await violationsOf(page, at === 0 ? 'all' : 'colours'), `${name}, ${theme}`).toEqual([]);
  }
}

/** Returns the page's WCAG AA violations, each as the rule's id and the HTML of the first offending element. */
export async function violationsOf(page: Page, of: 'all' | 'colours' = 'all'): Promise<string[]> {
  const runOnly = of === 'all' ? TAGS : COLOURS;
  const { violations } = await new AxeBuilder({ page })
    .options({ resultTypes: ['violations'], runOnly })
    // React Aria's invisible announcer keeps rows of the previous screen for some seconds.
    .exclude('[data-live-announcer]')
    // Axe's default mode opens an extra window for each scan, to support cross-origin frames. Jetlab has none.
    .setLegacyMode()
    .analyze();
  return violations.map((violation) => `${violation.id} ${violation.nodes[0]?.html ?? ''}`);
}
