import { test, type Locator, type Page } from '@playwright/test';
import { hold } from '../pages/hold.ts';
import { hiddenText } from './hidden-text.ts';

const CONTROLS = 'button, [role=tab], [role^=menuitem], label:has(input[type=radio], input[type=checkbox])';
const LAYERS = '[role=dialog], [role=alertdialog], [role=menu], [data-trigger=Select]';
const RAW =
  /got input that is not valid|There is no command|failed unexpectedly|\bundefined\b|\bNaN\b|\[object |Invalid Date/;
/** These change the window or the lab for all later presses, and have specs of their own. */
const SKIPPED = /^(Install the command|Projector mode|Present |Stop all|Start lesson|Remove design|Rename design)/;
/** These open ports beyond those of the test. */
const FOREIGN_PORTS = /^(Network|Fixed)$/;
const PRESS_MS = 5_000;
/** How long a screen may load its code on a busy machine. */
const LOAD_MS = 30_000;

/** Presses each control of a screen once, and each one of the menus, dialogs and toasts that they open. */
export class Presser {
  /** Each fault, and where it was first seen. */
  readonly faults = new Map<string, string>();
  pressed = 0;
  readonly #page: Page;
  readonly #restore: () => Promise<void>;
  readonly #seen = new Set<string>();
  #where = '';

  /** @param restore brings the lab back into the state in which the screens are tried */
  constructor(page: Page, restore: () => Promise<void>) {
    this.#page = page;
    this.#restore = restore;
    page.on('pageerror', (error) => this.#note(error.message));
    page.on('console', (message) => message.type() === 'error' && this.#note(message.text()));
    page.on('filechooser', () => undefined);
    page.on('dialog', (dialog) => void dialog.accept());
    page.on('popup', (popup) => void popup.close());
  }

  async pressAllOn(path: string): Promise<void> {
    const root = path.replace(/\/\*$/, '');
    await this.#open(root);
    const tabs = this.#page.locator('main header nav a');
    const paths =
      root === path ? [] : await tabs.evaluateAll((all) => all.map((one) => one.getAttribute('href') ?? ''));
    for (const one of new Set([root, ...paths])) {
      await this.#open(one);
      await this.#inspect();
      await this.#pressBelow(one, []);
    }
  }

  /** @param way the controls that open the layer whose controls are pressed */
  async #pressBelow(path: string, way: string[]): Promise<void> {
    for (const name of await this.#namesIn(this.#layer(way))) {
      // Rows and nodes have the same controls, which differ only in a number.
      const kind = [...way.slice(-1), name].join(' > ').replaceAll(/\d+/g, '0');
      if (this.#seen.has(kind) || SKIPPED.test(name) || FOREIGN_PORTS.test(name)) continue;
      this.#seen.add(kind);
      await this.#open(path);
      if (!(await this.#follow([...way, name]))) continue;
      this.pressed += 1;
      this.#where = [path, ...way, name].join(' > ');
      await this.#inspect();
      const opens = (await this.#page.locator(LAYERS).count()) > 0;
      if (opens && way.length < 2 && (await this.#namesIn(this.#layer([name]))).every((other) => other !== name))
        await this.#pressBelow(path, [...way, name]);
      for (const action of await this.#page
        .getByRole('region', { name: 'Notifications' })
        .getByRole('button')
        .elementHandles()) {
        await action.evaluate((button: HTMLElement) => button.click());
        await this.#inspect();
      }
    }
  }

  #layer(way: readonly string[]): Locator {
    return way.length === 0 ? this.#page.getByRole('main') : this.#page.locator(LAYERS).last();
  }

  #namesIn(layer: Locator): Promise<string[]> {
    return layer
      .locator(CONTROLS)
      .evaluateAll((all) =>
        all.map((one) =>
          one.checkVisibility() &&
          !one.matches(':disabled, [aria-disabled=true], [data-disabled], [tabindex="-1"]:is(button)')
            ? (one.ariaLabel ?? one.textContent).trim().slice(0, 60)
            : '',
        ),
      )
      .then((names) => names.map((name) => name || '?'));
  }

  /** Presses these controls one after the other. Returns `false` if one is no longer there. */
  async #follow(way: readonly string[]): Promise<boolean> {
    for (const [depth, name] of way.entries()) {
      const layer = this.#layer(way.slice(0, depth));
      const at = name === '?' ? -1 : (await this.#namesIn(layer)).indexOf(name);
      if (at < 0) return false;
      if (!(await this.#press(layer.locator(CONTROLS).nth(at), name))) return false;
      await this.#settled();
    }
    return true;
  }

  /** Returns `false` if the control has gone or was disabled meanwhile. One that stays out of reach is a fault. */
  async #press(locator: Locator, name: string): Promise<boolean> {
    const [control] = await locator.elementHandles();
    if (control === undefined) return false;
    try {
      // A row shows its buttons only under the pointer.
      await control.hover({ force: true, timeout: PRESS_MS });
      if ((await control.getAttribute('data-state')) === 'rest') await hold(this.#page, locator);
      else await control.click({ timeout: PRESS_MS });
      return true;
    } catch (error) {
      if (/intercepts pointer events|outside of the viewport/.test(String(error)) && (await control.isVisible()))
        this.#note(`“${name}” cannot be pressed`);
      return false;
    }
  }

  async #open(path: string): Promise<void> {
    const page = this.#page;
    for (let tries = 0; (await page.locator(LAYERS).count()) > 0; tries++) {
      if (tries === 5) {
        this.#note('Escape does not close it');
        await page.reload();
      }
      await page.keyboard.press('Escape');
      await this.#settled();
    }
    await this.#restore();
    this.#where = path;
    await page.evaluate((to) => {
      history.pushState(null, '', to);
      dispatchEvent(new PopStateEvent('popstate'));
    }, path);
    await page.mouse.move(0, 0);
    await this.#settled();
  }

  /** Waits until the page has added and removed no element for a few frames. */
  #settled(): Promise<void> {
    return this.#page
      .evaluate(async () => {
        for (let [quiet, count, frames] = [0, 0, 0]; quiet < 6 && frames < 40; frames++) {
          await new Promise(requestAnimationFrame);
          const now = document.querySelectorAll('*').length;
          const isBusy = document.querySelector('[data-pending], [class*=skeleton i]') !== null;
          [quiet, count] = [now === count && !isBusy ? quiet + 1 : 0, now];
        }
      })
      .catch(() => this.#page.waitForLoadState());
  }

  async #inspect(): Promise<void> {
    const known = this.faults.size;
    await this.#page
      .waitForFunction(() => document.querySelector('main')?.innerText.trim(), null, { timeout: LOAD_MS })
      .catch(() => this.#note('The screen is empty'));
    const text = await this.#page.locator('body').innerText();
    const raw = text.split('\n').find((line) => RAW.test(line));
    if (raw !== undefined) this.#note(raw);
    const hidden = await hiddenText(this.#page);
    if (hidden.length > 0) {
      // What is gone a moment later was only being laid out.
      await this.#settled();
      for (const fault of await hiddenText(this.#page)) if (hidden.includes(fault)) this.#note(fault);
    }
    if (this.faults.size > known) await this.#page.screenshot({ path: test.info().outputPath(`${known}.png`) });
  }

  #note(fault: string): void {
    if (!this.faults.has(fault)) this.faults.set(fault, this.#where);
  }
}
