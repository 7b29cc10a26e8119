import type { Offer } from '#renderer/actions/index.ts';
import { matchQuery, type Match } from '#renderer/actions/match.ts';

/** A row of the palette, with the matched ranges of its title. */
export interface Result {
  offer: Offer;
  ranges: Match['ranges'];
}

export interface ResultGroup {
  heading: string;
  results: readonly Result[];
}

/** The parsed input of the palette. A leading `>`, `#` or `@` sets the `scope`, which limits the kind of results. */
export interface Query {
  text: string;
  scope: 'all' | 'commands' | 'sequence' | 'node';
}

const MAX_ACTIONS = 12;
const MAX_RESULTS = 8;

/**
 * Parses the palette's input. `> text` searches only commands, `# number` a stream sequence, and `@ node` the actions
 * on a node.
 */
export function parseQuery(typed: string): Query {
  const text = typed.trimStart();
  const scope = ({ '>': 'commands', '#': 'sequence', '@': 'node' } as const)[text[0] ?? ''];
  return scope ? { scope, text: text.slice(1).trim() } : { scope: 'all', text: text.trim() };
}

/**
 * Returns the palette's rows for a query: actions, then less harmful alternatives to the first action, then
 * destinations and events. With an empty query the rows keep their order.
 */
export function searchOffers(offers: readonly Offer[], query: Query): ResultGroup[] {
  const found = offers.flatMap((offer) => {
    if (query.scope === 'commands' && offer.group !== 'actions') return [];
    if (query.scope === 'node' && !offer.node) return [];
    if (offer.onlyWhenSought && query.text === '') return [];
    const more = [offer.detail, offer.words ?? '', query.scope === 'node' ? (offer.node ?? '') : ''].join(' ');
    const match = matchQuery(query.text, offer.title, more);
    return match ? [{ offer, match }] : [];
  });
  if (query.text) found.sort((a, b) => b.match.score - a.match.score);
  const rows = (group: Offer['group'], max: number): Result[] =>
    found
      .filter(({ offer }) => offer.group === group)
      .slice(0, max)
      .map(({ offer, match }) => ({ offer, ranges: match.ranges }));

  const actions = rows('actions', query.text ? MAX_ACTIONS : MAX_RESULTS);
  const gentler = gentlerThan(actions[0]?.offer, offers, query.text ? actions : []);
  const rest = actions.filter(({ offer }) => !gentler?.results.some((result) => result.offer.key === offer.key));
  return [
    { heading: 'Actions', results: rest },
    ...(gentler ? [gentler] : []),
    { heading: 'Go to', results: rows('places', MAX_RESULTS) },
  ].filter((group) => group.results.length > 0);
}

/** If the best result is destructive, returns the actions that do less harm to the same node. */
function gentlerThan(best: Offer | undefined, offers: readonly Offer[], shown: readonly Result[]): ResultGroup | null {
  const gentler = best?.gentler;
  if (!gentler || shown.length === 0) return null;
  const results = gentler.keys.flatMap((key) => {
    const ranges = shown.find((result) => result.offer.key === key)?.ranges ?? [];
    const offer = offers.find((offer) => offer.key === key);
    return offer ? [{ offer, ranges }] : [];
  });
  return results.length > 0 ? { heading: `Less harm to ${gentler.on}`, results } : null;
}
