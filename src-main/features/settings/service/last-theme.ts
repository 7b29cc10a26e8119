import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultWorkspaceOf } from '#platform/workspace/project-folder.ts';
import { Settings } from '../model/settings.ts';

/* Each project has settings of its own. One in which no theme was chosen takes the theme that was chosen last. */

const fileOf = (workspace: string): string => join(defaultWorkspaceOf(workspace), 'theme.json');

export function readLastTheme(workspace: string): Partial<Settings> {
  try {
    return Settings.pick({ theme: true }).parse(JSON.parse(readFileSync(fileOf(workspace), 'utf8')));
  } catch {
    return {};
  }
}

export function writeLastTheme(workspace: string, theme: Settings['theme']): void {
  writeFileSync(fileOf(workspace), `${JSON.stringify({ theme })}\n`);
}
