import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { app } from 'electron';
import { ownAppImage } from '#platform/workspace/app-image.ts';

/**
 * Whether the app opens when the user logs in. On Linux, a file in the autostart folder decides that. `null` when
 * Jetlab runs from a source checkout on macOS, where a login item would start Electron without Jetlab.
 *
 * @param args the app's launch arguments, by which Windows finds the login item
 */
export function opensAtLogin(args: readonly string[]): boolean | null {
  if (process.platform === 'darwin' && !app.isPackaged) return null;
  if (process.platform === 'linux') return existsSync(autostartFile());
  return app.getLoginItemSettings({ args: [...args] }).openAtLogin;
}

export function openAtLogin(isOn: boolean, args: readonly string[]): void {
  if (process.platform !== 'linux') {
    app.setLoginItemSettings({ openAtLogin: isOn, args: [...args] });
    return;
  }
  const file = autostartFile();
  if (!isOn) {
    rmSync(file, { force: true });
    return;
  }
  mkdirSync(dirname(file), { recursive: true });
  // Uses the path of the AppImage file, because the executable inside it is mounted at a new path at each start.
  writeFileSync(file, autostartEntry([ownAppImage() ?? process.execPath, ...args]));
}

/** Returns the text of a `.desktop` file that runs `command`, quoted as the Desktop Entry Specification requires. */
function autostartEntry(command: readonly string[]): string {
  const quoted = command.map(
    (arg) =>
      `"${arg
        .replaceAll(/["`$\\]/g, '\\$&')
        .replaceAll('\\', '\\\\')
        .replaceAll('%', '%%')}"`,
  );
  return `[Desktop Entry]\nType=Application\nName=Jetlab\nExec=${quoted.join(' ')}\n`;
}

function autostartFile(): string {
  return join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'autostart', 'jetlab.desktop');
}
