import { expect, type Locator, type Page } from '@playwright/test';
import { chooseFiles } from './choose-files.ts';

/** The page object for the list of lessons, and for the panel that shows the running lesson next to the screens. */
export class LessonPage {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  row(title: string): Locator {
    return this.#page.getByRole('listbox', { name: 'Lessons' }).getByRole('option').filter({ hasText: title });
  }

  /** The inspector's button that starts or continues the selected lesson. */
  get begin(): Locator {
    return this.#page.getByRole('button', { name: /^(Start|Continue) .+/ }).first();
  }

  panel(title: string): Locator {
    return this.#page.getByRole('complementary', { name: `Lesson: ${title}` }).filter({ has: this.steps });
  }

  get steps(): Locator {
    return this.#page.getByRole('navigation', { name: 'Steps of the lesson' });
  }

  get next(): Locator {
    return this.#page.getByRole('button', { name: 'Next step of the lesson' });
  }

  /** The step that is shown, by its title. */
  step(title: string): Locator {
    return this.#page.getByRole('heading', { level: 3, name: title });
  }

  /** The line that says what the step waits for, or who has done it. */
  get state(): Locator {
    return this.#page.getByRole('region', { name: 'State of the step' });
  }

  get doForMe(): Locator {
    return this.#page.getByRole('button', { name: 'Do this step of the lesson for me' });
  }

  /** Opens the list of all lessons from any screen. */
  async openList(): Promise<void> {
    await this.#page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Learn' }).click();
    await this.#page
      .getByRole('navigation', { name: 'Learn' })
      .getByRole('link', { name: /^Lessons/ })
      .click();
  }

  /** The row with this label in the list of measurements and predictions. */
  result(label: string): Locator {
    return this.#page.locator('dl[aria-label="Measurements and predictions"] > div').filter({ hasText: label });
  }

  async import(name: string, text: string): Promise<void> {
    await chooseFiles(this.#page.getByRole('button', { name: 'Import', exact: true }), {
      name,
      mimeType: 'application/yaml',
      buffer: Buffer.from(text),
    });
  }

  /** Leaves the lesson, and waits until Jetlab has restored the lab. */
  async leave(): Promise<void> {
    await this.#page.getByRole('button', { name: 'Leave', exact: true }).click();
    await this.#page.getByRole('button', { name: 'Leave the lesson' }).click();
    await expect(this.steps).toBeHidden({ timeout: 30_000 });
  }
}
