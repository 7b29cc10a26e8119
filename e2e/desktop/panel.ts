import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { until } from '#broker/testing/index.ts';
import type { Screen } from '../../scripts/desktop/screen.ts';

const WATCHER = 'org.kde.StatusNotifierWatcher';
const ITEM = 'org.kde.StatusNotifierItem';
const ONLY_A_TRAY = `<channel name="xfce4-panel" version="1.0">
  <property name="configver" type="int" value="2"/>
  <property name="panels" type="array">
    <value type="int" value="1"/>
    <property name="panel-1" type="empty">
      <property name="position" type="string" value="p=8;x=0;y=0"/>
      <property name="size" type="uint" value="26"/>
      <property name="plugin-ids" type="array"><value type="int" value="1"/></property>
    </property>
  </property>
  <property name="plugins" type="empty"><property name="plugin-1" type="string" value="systray"/></property>
</channel>`;

/** Xfce's tray and the notification server dunst on a screen. What they show is read from the session bus. */
export class Panel {
  readonly #screen: Screen;

  private constructor(screen: Screen) {
    this.#screen = screen;
  }

  static async on(screen: Screen): Promise<Panel> {
    const settings = join(screen.folder, 'xfce4/xfconf/xfce-perchannel-xml');
    await mkdir(settings, { recursive: true });
    await writeFile(join(settings, 'xfce4-panel.xml'), ONLY_A_TRAY);
    const serve = (name: string, ...command: [string, ...string[]]) => {
      screen.start(...command);
      return screen.run('gdbus', 'wait', '--session', '--timeout=90', name);
    };
    await serve('org.xfce.Xfconf', 'sh', '-c', 'exec /usr/lib/*/xfce4/xfconf/xfconfd');
    await serve(WATCHER, 'xfce4-panel', '--disable-wm-check', '--sm-client-disable');
    await serve('org.freedesktop.Notifications', 'dunst');
    return new Panel(screen);
  }

  async tip(): Promise<string> {
    return this.#call(await this.#icon(), 'org.freedesktop.DBus.Properties.Get', ITEM, 'ToolTip');
  }

  /** The labels of the icon's menu. */
  async menu(): Promise<string[]> {
    return [...(await this.#entries()).keys()];
  }

  async choose(label: string): Promise<void> {
    const id = String((await this.#entries()).get(label));
    await this.#call(await this.#menu(), 'com.canonical.dbusmenu.Event', id, 'clicked', '<0>', '0');
  }

  async clickIcon(): Promise<void> {
    await this.#call(await this.#icon(), `${ITEM}.Activate`, '0', '0');
  }

  async notifications(): Promise<number> {
    return Number(await this.#screen.run('dunstctl', 'count', 'displayed'));
  }

  /** Clicks the newest notification, and returns the server's record of it. */
  async clickNotification(): Promise<string> {
    await this.#screen.run('dunstctl', 'action');
    await this.#screen.run('dunstctl', 'close-all');
    return this.#screen.run('dunstctl', 'history');
  }

  #icon(): Promise<[string, string]> {
    return until('the tray has an icon', async () => {
      const items = await this.#call(
        [WATCHER, '/StatusNotifierWatcher'],
        'org.freedesktop.DBus.Properties.Get',
        WATCHER,
        'RegisteredStatusNotifierItems',
      );
      const [, name, path] = /'([^/']+)(\/[^']*)'/.exec(items) ?? [];
      return name !== undefined && path !== undefined && ([name, path] satisfies [string, string]);
    });
  }

  async #menu(): Promise<[string, string]> {
    const icon = await this.#icon();
    const path = await this.#call(icon, 'org.freedesktop.DBus.Properties.Get', ITEM, 'Menu');
    return [icon[0], /'(.+)'/.exec(path)?.[1] ?? ''];
  }

  async #entries(): Promise<Map<string, number>> {
    const layout = await this.#call(await this.#menu(), 'com.canonical.dbusmenu.GetLayout', '0', '1', "['label']");
    return new Map(
      Array.from(layout.matchAll(/\((\d+), \{'label': <'(.+?)'>/g), ([, id, label = '']) => [label, Number(id)]),
    );
  }

  #call([name, path]: [string, string], method: string, ...args: string[]): Promise<string> {
    return this.#screen.run(
      'gdbus',
      'call',
      '--session',
      `--dest=${name}`,
      `--object-path=${path}`,
      `--method=${method}`,
      ...args,
    );
  }
}
