import { seededRandom } from '#basics/seeded-random.ts';
import { emptyDesign, type Design, type Placeholder, type PlannedSubject } from '../../document.ts';

/*
 * Three realistic company designs, for testing the advice on streams. The subject names and their storage needs are
 * written by hand. The numbers and the readers come from a seeded random generator.
 */

type Part = Omit<PlannedSubject, 'subject'>;
const LOST = { durability: 'loss-tolerant' } as const;
const KEPT = { durability: 'loss-critical' } as const;

/** A shop with 80 subjects: orders, payments, stock, customers, shops with tills. */
export function retail(): Design {
  const random = seededRandom(80);
  const figure = (from: number, to: number): number => Math.round(from + random() * (to - from));
  const events = (branch: string, names: string, part: Part): PlannedSubject[] =>
    names.split(' ').map((name) => ({
      subject: `${branch}.${name}`,
      kind: 'event',
      rate: figure(1, 30) / 10,
      size: figure(200, 1_200),
      ...KEPT,
      ...part,
    }));
  return {
    ...emptyDesign('retail'),
    placeholders: placeholders({ orderId: 9e4, sku: 4e4, customerId: 8e5, parcelId: 9e4, storeId: 220, tillId: 900 }),
    subjects: [
      ...events('orders.{orderId}', 'created changed confirmed packed shipped delivered cancelled completed', {
        owner: 'checkout',
        keep: '90d',
        publishers: ['checkout'],
        subscribers: ['billing', 'shipping', 'mail'],
      }),
      ...events('returns.{orderId}', 'announced received accepted refused', {
        owner: 'checkout',
        keep: '90d',
        subscribers: ['billing', 'stock'],
      }),
      ...events('payments.{orderId}', 'authorized captured failed refunded disputed settled', {
        owner: 'billing',
        keep: '10y',
        publishers: ['billing'],
        subscribers: ['checkout', 'ledger'],
      }),
      ...events('invoices.{orderId}', 'issued corrected paid', {
        owner: 'billing',
        keep: '10y',
        subscribers: ['ledger'],
      }),
      ...events('stock.{sku}', 'received adjusted counted damaged moved', {
        owner: 'stock',
        keep: '90d',
        subscribers: ['purchasing'],
      }),
      ...events('stock.{sku}', 'reserve release', {
        owner: 'stock',
        kind: 'command',
        keep: 'done',
        subscribers: [{ name: 'stock', queue: 'stock' }],
      }),
      ...events('stock.{sku}', 'level', { kind: 'state', owner: 'stock', ...LOST, subscribers: ['shop'] }),
      ...events('catalog.{sku}', 'added changed retired price-changed image-added', {
        owner: 'catalog',
        keep: '30d',
        subscribers: ['search', 'shop'],
      }),
      ...events('catalog.{sku}', 'details', { kind: 'state', owner: 'catalog', keep: 'last', subscribers: ['shop'] }),
      ...events('catalog.{sku}', 'price availability', { kind: 'request', owner: 'catalog', ...LOST }),
      ...events('customers.{customerId}', 'registered changed moved merged closed consent-given consent-withdrawn', {
        owner: 'customers',
        keep: '5y',
        subscribers: ['mail', 'loyalty'],
      }),
      ...events('loyalty.{customerId}', 'earned redeemed expired level-changed', {
        owner: 'customers',
        keep: '5y',
        subscribers: ['mail'],
      }),
      ...events('parcels.{parcelId}', 'label-made handed-over sorted out-for-delivery delivered failed lost', {
        owner: 'shipping',
        keep: '90d',
        subscribers: ['mail', 'checkout'],
      }),
      ...events('notices.{customerId}', 'mail text push letter', {
        owner: 'mail',
        kind: 'command',
        keep: 'done',
        subscribers: [{ name: 'mail', queue: 'senders' }],
      }),
      ...events('stores.{storeId}', 'opened closed sale-completed sale-voided cash-counted', {
        owner: 'stores',
        keep: '90d',
        subscribers: ['ledger', 'stock'],
      }),
      ...events('stores.{storeId}.{tillId}', 'heartbeat drawer scanner printer', {
        owner: 'stores',
        kind: 'state',
        ...LOST,
        subscribers: ['operations'],
      }),
      ...events('shop', 'page-viewed searched clicked added-to-cart removed-from-cart shared', {
        owner: 'shop',
        ...LOST,
        keep: '3d',
        rate: 600,
        subscribers: ['recommendations'],
      }),
      ...events('shop', 'session-started session-ended banner-shown video-played', { owner: 'shop', ...LOST }),
      ...events('prices', 'proposed approved', { owner: 'catalog', keep: '30d', subscribers: ['catalog'] }),
    ],
  };
}

/** A design with 300 subjects for the vehicles of many tenants. Most subjects are signals that may be lost. */
export function fleet(): Design {
  const random = seededRandom(300);
  const vehicle = 'fleet.{tenant}.{vehicleId}';
  const signals = (system: string, count: number, part: Part): PlannedSubject[] =>
    Array.from({ length: count }, (_, at) => ({
      subject: `${vehicle}.${system}.signal-${at + 1}`,
      kind: 'state',
      rate: Math.round(20 + random() * 180),
      size: 60,
      owner: 'vehicles',
      ...LOST,
      ...part,
    }));
  const events = (branch: string, names: string, part: Part): PlannedSubject[] =>
    names.split(' ').map((name) => ({
      subject: `${branch}.${name}`,
      kind: 'event',
      rate: Math.round(1 + random() * 20) / 10,
      size: 400,
      owner: 'vehicles',
      ...KEPT,
      ...part,
    }));
  return {
    ...emptyDesign('fleet'),
    placeholders: placeholders({ tenant: 40, vehicleId: 1_200, driverId: 2_000, chargerId: 300 }),
    subjects: [
      ...signals('engine', 40, { subscribers: ['live-map'] }),
      ...signals('gearbox', 20, {}),
      ...signals('cabin', 30, {}),
      ...signals('tyres', 20, {}),
      ...signals('lights', 24, {}),
      ...signals('position', 6, { keep: '2d', subscribers: ['live-map', 'routes'] }),
      ...signals('battery', 34, { keep: '2d', subscribers: ['range-model'] }),
      ...signals('brakes', 24, { keep: '2d', subscribers: ['wear-model'] }),
      ...signals('cargo', 20, { keep: '2d', subscribers: ['customers'] }),
      ...events(`${vehicle}.trip`, 'started paused resumed ended refuelled charged toll-paid border-crossed', {
        keep: '1y',
        subscribers: ['payroll', 'billing'],
      }),
      ...events(`${vehicle}.alert`, 'crash theft breakdown fire overload tilt door-open cold-chain fatigue speeding', {
        keep: '1y',
        subscribers: ['dispatch'],
      }),
      ...events(`${vehicle}.service`, 'due booked begun done part-changed recalled inspected', {
        keep: '10y',
        owner: 'workshop',
        subscribers: ['workshop'],
      }),
      ...events(`${vehicle}.settings`, 'limits geofence schedule language units privacy', {
        kind: 'state',
        keep: 'last',
        owner: 'dispatch',
        subscribers: ['vehicle'],
      }),
      ...events(`${vehicle}.command`, 'lock unlock honk stop heat cool locate wake', {
        kind: 'request',
        owner: 'dispatch',
        ...LOST,
        subscribers: ['vehicle'],
      }),
      ...events(
        'drivers.{tenant}.{driverId}',
        'hired left licensed shift-begun shift-ended rest-begun rest-ended fined',
        {
          keep: '2y',
          owner: 'people',
          subscribers: ['payroll'],
        },
      ),
      ...events('chargers.{tenant}.{chargerId}', 'plugged unplugged begun ended failed reserved price-changed', {
        keep: '1y',
        owner: 'energy',
        subscribers: ['billing'],
      }),
      ...events('chargers.{tenant}.{chargerId}', 'power voltage current temperature', { kind: 'state', ...LOST }),
      ...events('billing.{tenant}', 'usage invoice payment reminder credit plan-changed', {
        keep: '10y',
        owner: 'billing',
        subscribers: ['ledger'],
      }),
      ...events('reports.{tenant}', 'daily weekly monthly fuel carbon routes drivers', {
        kind: 'command',
        keep: 'done',
        owner: 'reports',
        subscribers: [{ name: 'reports', queue: 'workers' }],
      }),
      ...events('firmware.{tenant}.{vehicleId}', 'offered accepted downloaded installed failed rolled-back', {
        keep: '2y',
        owner: 'vehicles',
        subscribers: ['workshop'],
      }),
      ...events('routes.{tenant}', 'planned changed assigned done late', {
        keep: '1y',
        owner: 'dispatch',
        subscribers: ['dispatch', 'customers'],
      }),
    ],
  };
}

const DIVISIONS = {
  retail: 'orders payments carts catalog pricing promotions search reviews',
  logistics: 'warehouse parcels carriers customs routes returns',
  finance: 'ledger invoices tax fraud risk treasury',
  people: 'hiring payroll training',
  platform: 'identity notifications audit billing',
};

/** A Kafka installation with 1,000 topics, as an import returns it: names, retention, rates and consumer groups. */
export function kafka(): Design {
  const random = seededRandom(1_000);
  const pick = (from: readonly string[]): string => from[Math.floor(random() * from.length)] ?? '';
  const names = Object.values(DIVISIONS).flatMap((all) => all.split(' '));
  const domains = Object.entries(DIVISIONS).flatMap(([division, all]) =>
    all.split(' ').map((name) => ({ division, name, readers: [`${pick(names)}-service`, `${pick(names)}-service`] })),
  );
  const verbs = 'created changed deleted approved rejected started finished failed exported'.split(' ');
  const entities = 'item batch request document account entry task rule limit contract'.split(' ');
  const subjects = new Map<string, PlannedSubject>();
  while (subjects.size < 1_000) {
    const { division, name, readers } = domains[subjects.size % domains.length] ?? {
      division: '',
      name: '',
      readers: [],
    };
    const kind = random();
    const isTable = kind < 0.1;
    const version = `v${1 + Math.floor(random() * 2)}`;
    const topic = `${division}.${name}.${pick(entities)}-${isTable ? 'table' : pick(verbs)}.${version}`;
    // For a compacted topic, append the key as a subject token, because a stream keeps the last message per subject.
    const subject = isTable ? `${topic}.{key}` : kind > 0.95 ? `${topic}.dlq` : topic;
    subjects.set(subject, {
      subject,
      ...KEPT,
      keep: isTable ? 'last' : name === 'ledger' || name === 'audit' ? '1y' : '7d',
      rate: Math.round(10 ** (random() * 3.5)) / 100,
      size: Math.round(200 + random() * 1_500),
      owner: `${division}-${name}`,
      subscribers: [...new Set([`${name}-service`, pick(readers)])],
    });
  }
  return {
    ...emptyDesign('kafka'),
    placeholders: placeholders({ key: 5_000 }),
    subjects: [...subjects.values()].toSorted((a, b) => (a.subject < b.subject ? -1 : 1)),
  };
}

function placeholders(distinct: Record<string, number>): Placeholder[] {
  return Object.entries(distinct).map(([name, count]) => ({ name, type: 'slug', distinct: count }));
}
