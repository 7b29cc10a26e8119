import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { app, Menu, nativeImage, Tray } from 'electron';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { LabSummary } from '#broker/cluster/lab/model/lab.ts';
import type { Host, ValueOf } from '#features/contracts.ts';
import { formatFinding, isTrouble, formatState } from './format-work.ts';
import { reasonOf, showBox } from './message-box.ts';

/** The scale factor of the 32 px tray icon. It is 2 on macOS, where an icon in the menu bar is 16 points high. */
const SCALE = process.platform === 'darwin' ? 2 : 1;

/**
 * Shows a tray icon with the state of the cluster. The icon has a dot while the cluster is unhealthy, while a fault is
 * active, and while a health problem that the user was notified of persists. The icon stays while the cluster runs
 * without a window.
 *
 * @param options.icons the folder of its images
 */
export function showTray(options: {
  host: Host;
  icons: string;
  /** The name of the app with that of its project. */
  name: string;
  open: () => void;
  openFindings: (target: ConnectionId | null) => void;
}): void {
  const loadIcon = (name: string) =>
    nativeImage.createFromBuffer(readFileSync(join(options.icons, name)), { scaleFactor: SCALE });
  const [well, trouble] = [loadIcon('tray.png'), loadIcon('tray-trouble.png')];
  const tray = new Tray(well);
  const run = (command: 'lab.start' | 'lab.stop') => () =>
    void options.host
      .call(command, null)
      .catch((error: unknown) => showBox(null, { type: 'warning', message: reasonOf(error) }));
  // A click on the icon opens the window, except on macOS, where a click opens the menu.
  if (process.platform !== 'darwin') tray.on('click', options.open);
  let summary: LabSummary | null = null;
  let reported: ValueOf<'alert.value'>['told'] = [];
  const draw = (): void => {
    if (summary === null) return;
    const isOff = summary.phase === 'off' || summary.phase === 'failed';
    const findings = reported.filter(({ site }) => site !== null || !isOff);
    const words = [formatState(summary), ...formatFinding(findings)].join(', ');
    tray.setImage(isTrouble(summary) || findings.length > 0 ? trouble : well);
    tray.setToolTip(`${options.name}: ${words}`);
    // Builds a new menu each time, because on Linux a menu cannot be changed once it is set.
    tray.setContextMenu(
      Menu.buildFromTemplate([
        { label: formatState(summary), enabled: false },
        ...formatFinding(findings).map((label) => ({
          label,
          click: () => options.openFindings(findings[0]?.site ?? null),
        })),
        { label: `Open ${options.name}`, click: options.open },
        isOff
          ? { label: 'Start cluster', click: run('lab.start') }
          : { label: 'Stop cluster', enabled: summary.phase !== 'stopping', click: run('lab.stop') },
        { type: 'separator' },
        { label: `Quit ${options.name}`, click: () => app.quit() },
      ]),
    );
  };
  options.host.watch('lab.summary', null, (value) => {
    summary = value;
    draw();
  });
  options.host.watch('alert.value', null, (value) => {
    reported = value.told;
    draw();
  });
}
