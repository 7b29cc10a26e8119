import { nanos } from '#basics/text/duration.ts';
import { acceptProposal, adviseDesign } from '#features/design/model/advice/advise.ts';
import { emptyDesign, type Design, type Placeholder, type PlannedStream } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import fleetText from '../../../../resources/designs/fleet-telemetry.yaml?raw';
import ordersText from '../../../../resources/designs/orders.yaml?raw';
import shopText from '../../../../resources/designs/shop.yaml?raw';

/** A starting point for a new design, such as a template or a sample. */
export interface Start {
  id: string;
  title: string;
  about: string;
  /** The default name of a design that is created from this starting point. */
  name: string;
  design: () => Design;
}

const region: Placeholder = { name: 'region', type: 'enum', values: ['eu-west', 'us-east', 'ap-south'] };
const id: Placeholder = { name: 'id', type: 'uuid' };
const tenant: Placeholder = { name: 'tenant', type: 'slug', examples: ['acme', 'globex'], distinct: 200 };

/** Builds a design from subjects and the streams that store them, so that a new design has no lint errors. */
function shape(
  name: string,
  subjects: readonly string[],
  placeholders: readonly Placeholder[],
  streams?: readonly PlannedStream[],
): () => Design {
  return () => {
    const design: Design = {
      ...emptyDesign(name),
      placeholders: [...placeholders],
      subjects: subjects.map((subject) => ({ subject, kind: 'event', durability: 'loss-critical' })),
      streams: [...(streams ?? [])],
    };
    const [proposal] = adviseDesign(design, '', 'new').proposals;
    return proposal ? applyChange(design, acceptProposal(design, proposal)).design : design;
  };
}

const regionStreams = (region.values ?? []).map((value) => ({
  name: value.toUpperCase().replace('-', '_'),
  subjects: [`${value}.>`],
  num_replicas: 3,
  max_age: nanos({ days: 7 }),
}));

export const BLANK: Start = {
  id: 'blank',
  title: 'Empty design',
  about: 'Draw services, subjects and streams, or type them.',
  name: 'my-design',
  design: () => emptyDesign('my-design'),
};

const TEMPLATES: readonly Start[] = [
  {
    id: 'canonical',
    title: '<domain>.<entity>.<action>.<qualifier>',
    about: 'The usual structure: general tokens first, specific tokens last.',
    name: 'canonical',
    design: shape(
      'canonical',
      ['shop.order.created.{region}', 'shop.order.paid.{region}', 'shop.stock.counted.{region}'],
      [region],
    ),
  },
  {
    id: 'entity-id',
    title: '<domain>.<entity>.{id}.<event>',
    about: 'Events of one entity per id: ordered for each id, partitioned by hash.',
    name: 'by-entity',
    design: shape('by-entity', ['shop.order.{id}.created', 'shop.order.{id}.paid', 'shop.order.{id}.cancelled'], [id]),
  },
  {
    id: 'tenant-first',
    title: 'Tenant first',
    about: 'One prefix per tenant, for separate permissions and mappings.',
    name: 'tenants',
    design: shape(
      'tenants',
      ['tenants.{tenant}.shop.order.created', 'tenants.{tenant}.shop.order.paid', 'tenants.{tenant}.audit.login'],
      [tenant],
    ),
  },
  {
    id: 'region-first',
    title: 'Region first',
    about: 'One prefix per region, so that each region stores its own data.',
    name: 'regions',
    design: shape(
      'regions',
      ['{region}.orders.{id}.created', '{region}.orders.{id}.paid', '{region}.fleet.{id}.position'],
      [region, id],
      regionStreams,
    ),
  },
];

export const SAMPLES: readonly Start[] = [
  {
    id: 'shop',
    title: 'Sample: shop',
    about: 'An order’s way through five services, with one mistake to find.',
    name: 'shop',
    design: () => sample('shop', shopText),
  },
  {
    id: 'orders',
    title: 'Sample: orders',
    about: 'A shop with orders and payments, streams, consumers and roles.',
    name: 'orders',
    design: () => sample('orders', ordersText),
  },
  {
    id: 'fleet',
    title: 'Sample: fleet telemetry',
    about: 'Vehicles of several tenants, with stored and unstored messages.',
    name: 'fleet-telemetry',
    design: () => sample('fleet-telemetry', fleetText),
  },
];

export const STARTS: readonly Start[] = [BLANK, ...TEMPLATES, ...SAMPLES];

export function startOf(wanted: string): Start {
  return STARTS.find((start) => start.id === wanted) ?? BLANK;
}

function sample(name: string, text: string): Design {
  return parseDesign(text).design ?? emptyDesign(name);
}
