import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { onLinks } from './on-links.ts';
import { stopLinks } from './stop-links.ts';

/** Connections stay open but no data passes, as if a cable had been cut. */
export const linkBlackHole = defineFault({
  kind: 'link.black-hole',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link }, roles) => onLinks('A black hole', { link, roles, words: (name) => `${name} black hole` }),
  inject: (job) => stopLinks(job, 'black-hole'),
});
