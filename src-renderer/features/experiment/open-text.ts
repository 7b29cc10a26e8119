import type { Recent } from '#renderer/features/feature.ts';
import { valueNow } from '#renderer/features/files/value-now.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { pathOfFile } from './lab-path.ts';

/** Whether a text is an experiment. Each experiment has a hypothesis; designs and lessons have none. */
export function isExperimentText(text: string): boolean {
  return /^hypothesis:/m.test(text);
}

/** Opens an experiment's file in place, and does not run it. */
export async function openExperimentText(host: HostClient, { path }: { path: string }): Promise<void> {
  const { file } = await host.call('experiment.open', { path });
  navigate(pathOfFile({ from: 'workspace', file }));
}

export async function recentExperiments(host: HostClient): Promise<Recent[]> {
  return (await valueNow(host, 'experiment.files', null)).flatMap(({ file, name, path }) =>
    path === undefined
      ? []
      : { icon: 'file', name, path, open: () => navigate(pathOfFile({ from: 'workspace', file })) },
  );
}
