import { seededRandom } from '#basics/seeded-random.ts';
import { acceptProposal, adviseDesign } from '../../advice/advise.ts';
import { emptyDesign, type Design, type PlannedSubject } from '../../document.ts';
import { applyChange } from '../../edit/change.ts';

/** One entry per domain: its name, its owner, and how long its messages are kept. */
const DOMAINS =
  `orders checkout 90d, payments finance 7y, parcels logistics 14d, stock logistics 30d, catalog products 30d,
  customers accounts 1y, invoices finance 7y, returns checkout 90d, vehicles fleet 7d, pricing products 30d, loyalty accounts 1y,
  tickets support 1y, carts checkout 7d, fraud risk 1y, depots logistics 30d, drivers fleet 1y, routes fleet 14d, reviews products 1y,
  campaigns marketing 90d, mail marketing 14d, suppliers purchasing 1y, tenders purchasing 1y, ledger finance 7y, claims support 1y,
  logins risk 90d`.split(/,\s+/);
const EVENTS = ['created', 'changed', 'confirmed', 'cancelled', 'status'];
const PARTS = ['item', 'note', 'batch', 'request'];

/**
 * Creates the design of a retailer with 5 to 500 subjects, as if imported from a table. Readers and rates come from a
 * seed.
 */
export function company(count: number, streams: 'with streams' | 'without streams' = 'with streams'): Design {
  const random = seededRandom(count);
  const domains = DOMAINS.slice(0, Math.ceil(count / 5)).map((domain) => domain.split(' '));
  const each = Math.ceil(count / domains.length);
  const serviceOf = (at: number, part: number): string =>
    `${domains[at % domains.length]?.[0] ?? ''}${['', '-worker'][part % 2] ?? ''}`;
  const subjects = domains.flatMap(([domain = '', owner = '', keep = ''], at) => {
    const readers = [
      serviceOf(at + 1, 0),
      serviceOf(at + 2 + Math.floor(random() * 4), each > 5 ? 1 : 0),
      ['analytics', 'notify', 'search'][at % 3] ?? '',
    ];
    const busy = 10 ** (random() * 2);
    return Array.from({ length: each }, (_, i): PlannedSubject => {
      const [event = '', part] = [EVENTS[i % 5], Math.floor(i / 5)];
      const isState = event === 'status';
      return {
        subject: [domain, '{id}', ...(each > 5 ? [PARTS[part]] : []), event].join('.'),
        ...(isState ? { durability: 'loss-tolerant' } : { durability: 'loss-critical', keep }),
        rate: Math.round(busy * random() * (isState ? 40 : 10)) / 10,
        size: 400,
        owner,
        publishers: [serviceOf(at, part)],
        subscribers: isState ? ['dashboard'] : readers.filter((_one, k) => k === i % 3 || random() < 0.2),
      };
    });
  });
  const design = {
    ...emptyDesign('company'),
    placeholders: [{ name: 'id', type: 'uuid' as const }],
    subjects: subjects.slice(0, count),
  };
  const [proposal] = streams === 'with streams' ? adviseDesign(design).proposals : [];
  return proposal ? applyChange(design, acceptProposal(design, proposal)).design : design;
}
