import { expect, type Locator, type Page } from '@playwright/test';

/** The page object for the presenter's panel of a lecture. */
export class LecturePage {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  get panel(): Locator {
    return this.#page.getByRole('complementary', { name: 'Presenter' }).getByRole('region', { name: 'Lecture' });
  }

  /** The button for the next step. It is disabled while the lab is busy. */
  get next(): Locator {
    return this.panel.getByRole('button').first();
  }

  async open(title: string): Promise<void> {
    await this.#page.getByRole('link', { name: /^Lectures/ }).click();
    await this.#page.getByRole('navigation', { name: 'Lectures' }).getByRole('link', { name: title }).click();
  }

  async begin(title: string): Promise<void> {
    await this.#page.getByRole('button', { name: `Present ${title}` }).click();
    // Also reads the notifications, so that the failure shows the reason if Jetlab refuses to begin the lecture.
    const reported = this.#page.getByRole('region', { name: 'Notifications' });
    await expect.poll(async () => (await this.panel.isVisible()) || (await reported.innerText())).toBe(true);
  }

  /** Waits until the button for the next step has this label. */
  async canPress(what: string): Promise<void> {
    await expect(this.panel.getByRole('button', { name: what, disabled: false })).toBeVisible();
  }

  /**
   * Plays the lecture to its end by pressing only PageDown, as a presenter's remote does. Returns the titles of the
   * scenes.
   */
  async playByClicker(): Promise<string[]> {
    const seen = new Set<string>();
    for (;;) {
      await expect(this.next).toBeEnabled();
      const { title, text } = await this.#shown();
      if (title === 'The lecture is over') return [...seen];
      seen.add(title.replace(/\s*scene \d+ of \d+$/, ''));
      await expect(this.panel.getByRole('alert')).toHaveText([]);
      await this.#page.keyboard.press('PageDown');
      await expect.poll(async () => (await this.#shown()).text, { intervals: [50] }).not.toBe(text);
    }
  }

  /**
   * Reads the panel's title and text in one call, because the scene can change between two reads. Leaves out the line
   * that says when the scene ends.
   */
  #shown(): Promise<{ title: string; text: string }> {
    return this.panel.evaluate((panel: HTMLElement) => ({
      title: panel.querySelector('h3')?.innerText ?? '',
      text: panel.innerText.replace(/^.*This scene ends at.*$/m, ''),
    }));
  }
}
