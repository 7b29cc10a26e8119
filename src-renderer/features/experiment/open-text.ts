import { valueNow } from '#renderer/features/files/value-now.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { pathOfFile } from './lab-path.ts';
import { freeFileName } from './list/entry-list.ts';

/** Whether a text is an experiment. Each experiment has a hypothesis; designs and lessons have none. */
export function isExperimentText(text: string): boolean {
  return /^hypothesis:/m.test(text);
}

/** Saves a copy of an opened experiment file in the workspace, and shows the copy without running it. */
export async function openExperimentText(host: HostClient, name: string, text: string): Promise<void> {
  const file = freeFileName(name.replace(/\.ya?ml$/i, '.yaml'), await valueNow(host, 'experiment.files', null));
  await host.call('experiment.save', { file, text });
  navigate(pathOfFile({ from: 'workspace', file }));
}
