import type { WindowFeature } from '#renderer/features/feature.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { designerOffers } from './designer-offers.tsx';
import { plannedSubjects } from './planned-subjects.ts';
import { FromDesign } from './start/FromDesign.tsx';

/** The feature that plans subjects and streams in a document. */
export const design: WindowFeature = {
  recent: async (host) => (await import('./document/design-files.ts')).recentDesigns(host),
  screens: [
    {
      path: 'designer',
      title: 'Designer',
      icon: 'designer',
      keys: 'Mod+2',
      at: 'top',
      component: lazyPart(async () => (await import('#renderer/features/designer.ts')).assembleDesigner()),
      also: ['namespace'],
    },
  ],
  offers: [designerOffers],
  keyGroups: [
    {
      title: 'Designer',
      parts: [
        ['Alt+1', 'Map; 2 table, 3 text, 4 system, 5 compare'],
        ['Alt+S', 'Create a stream for the selected subjects'],
        ['F2', 'Rename on the map, on the canvas or in the table'],
        ['Mod+Enter', 'Add a subject below the selected one'],
        ['S', 'On the canvas: add a stream; V service, R reader, U subject, C consumer, B bucket, O object store'],
        ['L', 'On the canvas: draw a line from the selected box'],
        ['F8', 'Go to the violations; Space applies a fix'],
      ],
    },
  ],
  slots: {
    'calls.more': lazyPart(async () => (await import('./isolation/RoleOfCalls.tsx')).RoleOfCalls),
    'config.begin': FromDesign,
    'subject.complete': plannedSubjects,
  },
};
