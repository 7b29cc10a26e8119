import { app, BrowserWindow } from 'electron';
import type { Host, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';
import { formatWork } from './format-work.ts';
import { showBox } from './message-box.ts';

/** How long closing the last window waits for an answer from the host or the servers. */
const TIMEOUT_MS = 1_500;

const CHOICES = ['keep', 'stop'] as const;

/**
 * Whether Jetlab has opened a browser tab because a window failed to show its page. `none`: there is no tab. `instead`:
 * there is a tab, and the window does not show its page. `beside`: there is a tab, and the window shows its page too.
 */
export type BrowserUse = 'none' | 'instead' | 'beside';

/**
 * Decides whether closing the last window quits the app. Quitting stops the cluster, so everything that uses it fails.
 *
 * The app keeps running if a browser tab shows Jetlab in place of the window. It quits if no cluster runs. Otherwise
 * the setting `lastWindow` decides: `keep`, `stop` or `ask`. With `ask`, a dialog appears while the cluster is in use,
 * and the app quits without a dialog while the cluster is idle (see `close` for an exception).
 */
export class LastWindow {
  /** The app's own host. Without one, closing the last window ends no cluster, and the app quits. */
  host: Host | null = null;
  readonly #browserUse: (window: BrowserWindow) => BrowserUse;
  #isQuitting = false;
  #isAsking = false;
  #keepsRunning = false;

  constructor(browserUse: (window: BrowserWindow) => BrowserUse) {
    this.#browserUse = browserUse;
    app.on('before-quit', (event) => (this.#isQuitting = !event.defaultPrevented));
    app.on('window-all-closed', () => {
      if (!this.#keepsRunning) app.quit();
    });
  }

  watch(window: BrowserWindow): void {
    this.#keepsRunning = false;
    window.on('close', (event) => {
      if (this.#isQuitting || this.#keepsRunning || BrowserWindow.getAllWindows().length > 1) return;
      event.preventDefault();
      void this.close(window, 'busy');
    });
  }

  /**
   * Closes a window. If it is the last one, first decides whether the cluster keeps running.
   *
   * @param asks when to show the dialog. `busy`: only while the cluster is in use. `running`: whenever the cluster
   * runs. A keyboard shortcut passes `running`, because it is easily pressed by mistake
   */
  async close(window: BrowserWindow, asks: 'busy' | 'running'): Promise<void> {
    if (BrowserWindow.getAllWindows().length > 1) return window.close();
    if (this.#isAsking) return;
    this.#isAsking = true;
    const choice = await this.#choose(window, asks).catch(() => 'stop' as const);
    this.#isAsking = false;
    if (choice === 'stop') app.quit();
    if (choice !== 'keep') return;
    this.#keepsRunning = true;
    // Uses `close` and not `destroy`, which would lose the position of the window.
    window.close();
  }

  async #choose(window: BrowserWindow, asks: 'busy' | 'running'): Promise<'keep' | 'stop' | 'cancel'> {
    if (this.host === null) return 'stop';
    const browser = this.#browserUse(window);
    if (browser === 'instead') return 'keep';
    const summary = await this.#now('lab.summary', null);
    if (summary.phase === 'off' || summary.phase === 'failed') return 'stop';
    const { lastWindow } = await this.#now('settings.value', null);
    if (lastWindow !== 'ask') return lastWindow;
    const tab = browser === 'beside' ? ['Jetlab has also opened in your browser.'] : [];
    const work = [...formatWork(summary, await this.#clients()), ...tab];
    if (work.length === 0 && asks === 'busy') return 'stop';
    const { response, checkboxChecked } = await showBox(window, {
      type: 'question',
      message: 'Keep the cluster running?',
      detail: [
        ...work,
        'Jetlab stays in the tray if the cluster keeps running. Start Jetlab again to see its window.',
      ].join('\n'),
      buttons: ['Keep running', 'Stop the cluster', 'Cancel'],
      defaultId: 0,
      cancelId: 2,
      checkboxLabel: 'Do not ask again',
    });
    const choice = CHOICES[response];
    if (choice === undefined) return 'cancel';
    if (checkboxChecked) await this.host.call('settings.update', { lastWindow: choice });
    return choice;
  }

  /**
   * Returns the names of the applications that use the cluster, without Jetlab's own connections. Returns `null` if the
   * servers do not answer.
   */
  async #clients(): Promise<(string | null)[] | null> {
    const connections = await this.#now('lab.snapshot', null)
      .then(({ nodes }) => this.#now('node.connections', { nodes: nodes.map(({ name }) => name) }))
      .catch(() => null);
    return connections && connections.filter(({ own }) => !own).map(({ name }) => name);
  }

  /** Subscribes to one of the host's topics, and returns its current value. */
  #now<K extends TopicName>(name: K, params: ParamsOf<K>): Promise<ValueOf<K>> {
    const { promise, resolve, reject } = Promise.withResolvers<ValueOf<K>>();
    const stop = this.host?.watch(name, params, resolve);
    const timer = setTimeout(() => reject(new Error(`${name} has no value yet`)), TIMEOUT_MS);
    return promise.finally(() => {
      clearTimeout(timer);
      stop?.();
    });
  }
}
