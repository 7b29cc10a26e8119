import type { LabList, WindowFeature } from '#renderer/features/feature.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { experimentOffers } from './experiment-actions.tsx';
import { isExperimentText, openExperimentText, recentExperiments } from './open-text.ts';
import { RunsMenu } from './RunsMenu.tsx';

const screen: LabList['screen'] = lazyPart(async () => (await import('./ExperimentsScreen.tsx')).ExperimentsScreen);

/** Experiments: planned faults under load, with a verdict. */
export const experiment: WindowFeature = {
  labLists: [
    {
      name: 'experiments',
      title: 'Experiments',
      order: 3,
      items: 'experiment.files',
      screen,
      also: ['catalogue', 'workspace', 'run', 'compare'],
      point: 'lab.experiments',
    },
    { name: 'runs', title: 'Runs', order: 4, items: 'experiment.runs', screen },
  ],
  routes: [
    ['/lab/experiments', 'lab', 'Experiments'],
    ['/lab/runs', 'lab', 'Runs of experiments'],
  ],
  offers: [experimentOffers],
  opens: { claims: isExperimentText, open: openExperimentText },
  recent: recentExperiments,
  slots: { 'recordings.open': RunsMenu },
};
