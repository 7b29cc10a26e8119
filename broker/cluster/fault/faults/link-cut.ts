import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { onLinks } from './on-links.ts';
import { stopLinks } from './stop-links.ts';

/** Resets all open connections on the links, and every new connection. */
export const linkCut = defineFault({
  kind: 'link.cut',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link }, roles) => onLinks('A cut', { link, roles, words: (name) => `${name} cut` }),
  inject: (job) => stopLinks(job, 'cut'),
});
