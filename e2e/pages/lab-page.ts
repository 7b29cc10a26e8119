import { expect, type Locator, type Page } from '@playwright/test';
import { replaceText } from './replace-text.ts';

/**
 * How long to wait for an experiment's verdict. A run includes an election, the restart of a server, and reading every
 * replica.
 */
export const VERDICT_TIMEOUT_MS = 180_000;

/** The page object for the Learn screen: the experiment files, the running experiment, and its verdict. */
export class LabPage {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  get editor(): Locator {
    return this.#page.getByRole('textbox', { name: /^Text of / });
  }

  get problems(): Locator {
    return this.#page.getByRole('region', { name: 'Problems' });
  }

  get runButton(): Locator {
    return this.#page.getByRole('main').getByRole('button', { name: /^Run / });
  }

  get steps(): Locator {
    return this.#page.getByRole('list', { name: 'Steps' });
  }

  get verdict(): Locator {
    return this.#page.getByRole('region', { name: 'Verdict' });
  }

  /** The status chip next to the experiment's name. It shows the run's current phase, and at the end the verdict. */
  get state(): Locator {
    return this.#page.getByRole('main').getByRole('status').first();
  }

  figure(label: string): Locator {
    return this.#page.locator('dl[aria-label="Figures of the run"] > div').filter({ hasText: label }).locator('dd');
  }

  /** Opens one of the lists of the Learn screen from any screen. */
  async open(list: 'Lessons' | 'Experiments' | 'Runs'): Promise<void> {
    await this.#page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Learn' }).click();
    const lists = this.#page.getByRole('navigation', { name: 'Learn' });
    await lists.getByRole('link', { name: list }).click();
    await expect(lists.getByRole('link', { name: list })).toHaveAttribute('aria-current', 'page');
  }

  /** Creates a user's experiment file with this text, and checks that it has no problems. */
  async write(text: string): Promise<void> {
    await this.#page.getByRole('button', { name: 'New experiment' }).first().click();
    await expect(this.editor).toContainText('# What must hold');
    await replaceText(this.editor, text);
    await expect(this.problems).toContainText('No problems');
  }
}
