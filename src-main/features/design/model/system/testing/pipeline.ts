import { seededRandom } from '#basics/seeded-random.ts';
import { emptyDesign, type Design, type PlannedHandler } from '../../document.ts';

const NAMES =
  `checkout orders fraud pricing payments stock invoices ledger picking packing labels carrier tracking mailer sms
  loyalty search catalog reviews returns refunds support audit reports tax currency address coupons export partners`.split(
    /\s+/,
  );

/** Creates a design in which up to 30 services cause each other's work, with requests, puts and a loop. */
export function pipeline(count: number, seed = count): Design {
  const random = seededRandom(seed);
  const design: Design = { ...emptyDesign('pipeline'), services: [], placeholders: [{ name: 'id', type: 'uuid' }] };
  /** The handler of each service that publishes events, which are named after it. */
  const stages: { name: string; handler: PlannedHandler | null }[] = [];
  const addStream = (name: string, first = false): void => {
    design.subjects.push({
      subject: `${name}.{id}.done`,
      durability: 'loss-critical',
      ...(first && { rate: 10, publishers: [name] }),
    });
    design.streams.push({ name: name.toUpperCase(), subjects: [`${name}.>`], num_replicas: 3 });
  };

  for (const [at, name] of NAMES.slice(0, count).entries()) {
    const from = stages[Math.floor(random() * stages.length * 0.9)];
    if (from === undefined || at === 9) {
      addStream(name, true);
      stages.push({ name, handler: null });
    } else if (at % 3 === 0 && from.handler) {
      const isRequest = random() < 0.6;
      const subject = `${name}.${isRequest ? 'get' : 'notice'}`;
      design.subjects.push({ subject, subscribers: [{ name, queue: name }] });
      (from.handler[isRequest ? 'requests' : 'publishes'] ??= []).push(subject);
    } else {
      const handler: PlannedHandler = { input: `${from.name}.{id}.done`, work: `${1 + Math.floor(random() * 30)}ms` };
      design.consumers.push({ stream: from.name.toUpperCase(), durable_name: name, ack_policy: 'explicit' });
      design.services?.push({ name, reads: [`${from.name.toUpperCase()}/${name}`], handles: [handler] });
      if (at > 4 && random() < 0.45) continue;
      handler.publishes = [`${name}.{id}.done`, ...(at === 7 ? [{ subject: handler.input, share: '5%' }] : [])];
      addStream(name);
      stages.push({ name, handler });
    }
  }
  return design;
}
