import { expect, type Locator, type Page } from '@playwright/test';
import { ClusterPage } from './cluster-page.ts';
import { Faults } from './faults.ts';
import { KvPage } from './kv-page.ts';
import { LabPage } from './lab-page.ts';
import { LessonPage } from './lesson-page.ts';
import { StreamsPage } from './streams-page.ts';
import { Timeline } from './timeline.ts';

export type Screen =
  | 'Cluster'
  | 'Designer'
  | 'Streams'
  | 'Live'
  | 'KV'
  | 'Objects'
  | 'Requests'
  | 'Learn'
  | 'Monitor'
  | 'Connect'
  | 'Settings';

/** The page object for the whole window: navigation, palette, timeline, and the page objects of the screens. */
export class App {
  readonly page: Page;
  readonly cluster: ClusterPage;
  readonly faults: Faults;
  readonly streams: StreamsPage;
  readonly kv: KvPage;
  readonly lab: LabPage;
  readonly lesson: LessonPage;
  readonly timeline: Timeline;

  constructor(page: Page) {
    this.page = page;
    this.cluster = new ClusterPage(page);
    this.faults = new Faults(page);
    this.streams = new StreamsPage(page);
    this.kv = new KvPage(page);
    this.lab = new LabPage(page);
    this.lesson = new LessonPage(page);
    this.timeline = new Timeline(page);
  }

  get palette(): Locator {
    return this.page.getByRole('dialog', { name: 'Command palette' });
  }

  /** The first row of the palette, unless it is the search of messages, which any text gets. */
  get paletteMatch(): Locator {
    return this.palette.getByRole('option').first().filter({ hasNotText: 'in all streams and buckets' });
  }

  /** Waits until three nodes are up and a stream can be created. */
  async ready(): Promise<void> {
    for (const node of ['n1', 'n2', 'n3']) await expect(this.cluster.node(node)).toHaveAccessibleName(/, Up/);
  }

  async open(screen: Screen): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: screen }).click();
    await expect(this.page.getByRole('main', { name: screen })).toBeVisible();
  }

  /**
   * Opens the command palette, types `words`, and runs the first result. Pass `hold` for a destructive command, which
   * needs Enter to be held down.
   */
  async command(words: string, options: { hold?: boolean } = {}): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k');
    await expect(this.palette.getByRole('combobox')).toBeFocused();
    await this.page.keyboard.type(words);
    await expect(this.paletteMatch).toBeVisible();
    await this.page.keyboard.down('Enter');
    if (!options.hold) await this.page.keyboard.up('Enter');
    await expect(this.palette).toBeHidden();
    if (options.hold) await this.page.keyboard.up('Enter');
  }

  async theme(theme: 'light' | 'dark'): Promise<void> {
    await this.page.evaluate((name) => (document.documentElement.dataset['theme'] = name), theme);
  }
}
