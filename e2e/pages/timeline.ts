import { expect, type Locator, type Page } from '@playwright/test';

/** The timeline at the bottom of every screen. */
export class Timeline {
  readonly region: Locator;

  constructor(page: Page) {
    this.region = page.getByRole('region', { name: 'Timeline' });
  }

  /** Finds an event in the timeline's list of events for screen readers. */
  event(words: RegExp): Locator {
    return this.region
      .getByRole('option', { name: words })
      .or(this.region.getByRole('listitem').filter({ hasText: words }));
  }

  /** Uses the keyboard to select the latest event that matches. */
  async choose(words: RegExp): Promise<void> {
    await expect(this.event(words)).not.toHaveCount(0);
    const list = this.region.getByRole('listbox', { name: 'Events on the timeline' });
    await list.press('End');
    await expect(list.getByRole('option', { selected: true })).toHaveCount(1);
    const options = await list
      .getByRole('option')
      .evaluateAll((all) => all.map((item) => ({ text: item.textContent, isLast: item.ariaSelected === 'true' })));
    const wanted = options.findLastIndex(({ text }) => words.test(text));
    const steps = options.findIndex(({ isLast }) => isLast) - wanted;
    for (let step = 0; step < steps; step += 1) await list.press('ArrowLeft');
  }
}
