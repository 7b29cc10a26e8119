import type { LabSnapshot } from '#domain/lab/lab.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve } from '#platform/rpc/serve.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { settings as settingsPart } from '../contract/settings.ts';
import { type Settings } from '../model/settings.ts';
import { diagnosticsText } from './diagnostics-text.ts';
import { RELEASES_URL } from './release-notice.ts';

/** The number of events in the text for a bug report. */
const EVENTS_SHOWN = 60;

/** Serves the settings part of the contract. A change is saved before subscribers receive it. */
export function serveSettings(parts: {
  workspace: Workspace;
  options: { hostKind: 'desktop' | 'web' | 'cli'; version: string };
  lab: () => LabSnapshot;
}) {
  const { workspace, options } = parts;
  const { files, timeline } = workspace;
  const value = new Cell<Settings>(workspace.settings.read());
  return serve(settingsPart, {
    'settings.value': () => value,
    'settings.update': (change) => {
      const next = workspace.settings.update(defined(change));
      value.set(next);
      return next;
    },
    'app.info': () => ({
      version: options.version,
      host: options.hostKind,
      attached: false,
      workspace: workspace.files.root,
      database: workspace.files.database,
      pid: process.pid,
      node: process.version,
      releases: RELEASES_URL && new URL(RELEASES_URL).host,
    }),
    'app.diagnostics': async () => {
      const { events } = timeline.range({ from: 0, to: Date.now(), limit: EVENTS_SHOWN });
      const running = { hostKind: options.hostKind, lab: parts.lab(), events };
      return { text: await diagnosticsText({ files, version: options.version, running }) };
    },
  });
}

/** Removes keys whose value is undefined. */
function defined(change: { [K in keyof Settings]?: Settings[K] | undefined }): Partial<Settings> {
  return Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
}
