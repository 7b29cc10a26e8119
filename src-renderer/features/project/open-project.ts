import type { Recent } from '#renderer/features/feature.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { leavePage } from '#renderer/state/leave-page.ts';

/** Opens another project. A browser replaces the current page with it; the desktop app opens a new window. */
export async function openProject(host: HostClient, workspace: string, path = '/'): Promise<void> {
  if (window.jetlab !== undefined) {
    await host.call('window.openWorkspace', { workspace, path });
    return;
  }
  const { url } = await host.call('project.open', { workspace, path });
  leavePage(() => location.assign(url));
}

export async function recentProjects(host: HostClient): Promise<Recent[]> {
  return (await host.call('project.known', null))
    .filter(({ isCurrent }) => !isCurrent)
    .toSorted((a, b) => b.usedAt - a.usedAt)
    .map(({ workspace, name, folder }) => ({
      icon: 'folder',
      name: name ?? 'No project',
      path: folder ?? 'Your own lab',
      open: () => openProject(host, workspace),
    }));
}
