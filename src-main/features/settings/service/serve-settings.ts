import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve } from '#platform/rpc/serve.ts';
import { rootOf } from '#platform/workspace/entries.ts';
import type { WorkspaceFiles } from '#platform/workspace/paths.ts';
import { projectName } from '#platform/workspace/project-folder.ts';
import { settings as settingsPart } from '../contract/settings.ts';
import type { Settings } from '../model/settings.ts';
import { diagnosticsText } from './diagnostics-text.ts';
import { writeLastTheme } from './last-theme.ts';
import { RELEASES_URL } from './release-notice.ts';
import type { SettingsStore } from './settings-store.ts';
import { ShellInstaller } from './shell/shell-installer.ts';

/** The number of events in the text for a bug report. */
const EVENTS_SHOWN = 60;

/** Serves the settings part of the contract. A change is saved before subscribers receive it. */
export function serveSettings(parts: {
  files: WorkspaceFiles;
  store: SettingsStore;
  newestEvents: (limit: number) => TimelineEvent[];
  options: { hostKind: 'desktop' | 'web' | 'cli'; version: string; entries: { cli: string } };
  lab: () => LabSnapshot;
}) {
  const { files, store, options } = parts;
  const value = new Cell<Settings>(store.read());
  const installer = () => new ShellInstaller(rootOf(options.entries.cli));
  return serve(settingsPart, {
    'settings.value': () => value,
    'settings.update': (change) => {
      const next = store.update(defined(change));
      value.set(next);
      if (change.theme !== undefined) writeLastTheme(files.root, change.theme);
      return next;
    },
    'app.info': () => ({
      version: options.version,
      host: options.hostKind,
      project: projectName(files.root),
      workspace: files.root,
      database: files.database,
      pid: process.pid,
      node: process.version,
      releases: RELEASES_URL && new URL(RELEASES_URL).host,
    }),
    'shell.command': () => installer().read(),
    'shell.setCommand': ({ isInstalled }) => {
      if (isInstalled) return installer().install();
      installer().uninstall();
      return installer().read();
    },
    'app.diagnostics': async () => {
      const events = parts.newestEvents(EVENTS_SHOWN);
      const running = { hostKind: options.hostKind, lab: parts.lab(), events };
      return { text: await diagnosticsText({ files, version: options.version, running }) };
    },
  });
}

/** Removes keys whose value is undefined. */
function defined(change: { [K in keyof Settings]?: Settings[K] | undefined }): Partial<Settings> {
  return Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
}
