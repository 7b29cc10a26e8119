import type { WindowFeature } from '#renderer/features/feature.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { recentProjects } from './open-project.ts';
import { ProjectName } from './ProjectName.tsx';
import { ProjectPanel } from './ProjectPanel.tsx';
import { askAboutCase, requestOffers } from './request-actions.tsx';

/**
 * The projects feature: a lab that is set up from the files in a folder, that folder's saved requests and mocks, and
 * the view of running services.
 */
export const project: WindowFeature = {
  screens: [
    {
      path: 'requests',
      title: 'Requests',
      icon: 'send',
      keys: 'Mod+Shift+F',
      at: 'top',
      component: lazyPart(async () => (await import('./RequestsScreen.tsx')).RequestsScreen),
    },
  ],
  offers: [requestOffers],
  opensFile: { extension: '.jetlab', open: askAboutCase },
  opensFolder: async (host, path) => (await import('./open-folder.tsx')).openFolder(host, path),
  recent: recentProjects,
  slots: { 'lab.name': ProjectName, 'lab.more': ProjectPanel },
};
