import { flowsOf, type Ledger } from '../../model/ledger/ledger.ts';
import { readBalance } from '../../model/ledger/read-balance.ts';
import type { PlayPlan } from '../../model/plan.ts';
import type { PlayTimes } from '../../model/times.ts';
import type { Figures } from './protocol.ts';
import type { Schedule } from './schedule.ts';
import type { Sender } from './sender.ts';
import type { StandIn } from './stand-in.ts';
import type { StreamWatch } from './stream-watch.ts';

interface Sources {
  ledger: Ledger;
  sender: Sender;
  schedule: Schedule;
  standIns: ReadonlyMap<string, StandIn>;
  times: PlayTimes;
  watchOf(stream: string): StreamWatch | undefined;
}

/** Collects the current measurements. Leaves out traffic of the user's own programs that Jetlab cannot observe. */
export function readFigures(plan: PlayPlan, { ledger, sender, schedule, standIns, times, watchOf }: Sources): Figures {
  const now = performance.now();
  const isOwnProgram = (service: string | null): boolean =>
    service !== null && (standIns.get(service)?.knobs.isOwnProgram ?? false);
  const ownPublications = plan.publications.filter(({ service }) => isOwnProgram(service));
  const unseenLines = plan.lines.filter(
    ({ through, readers }) => through.kind !== 'stream' && readers.some(isOwnProgram),
  );
  const ownSubjects = new Set<string>(
    ownPublications.flatMap(({ element }) => (element.startsWith('subject ') ? element : [])),
  );
  const unseen = new Set([
    ...ownPublications.map(({ service, element }) => `service ${service}\n${element}`),
    ...unseenLines
      .flatMap(flowsOf)
      .flatMap(([from, to]) => (isOwnProgram(to.slice('service '.length)) ? `${from}\n${to}` : [])),
  ]);
  const publishers = new Set(plan.publications.map(({ service }) => service));
  const readers = new Set(plan.lines.flatMap((line) => line.readers));
  return {
    measuredAt: Date.now(),
    scaledDown: schedule.scaledDown,
    times,
    services: plan.services.flatMap((name) => {
      const standIn = standIns.get(name);
      if (standIn === undefined) return [];
      const [sentPerSecond, handledPerSecond] = [standIn.sent.perSecond(now), standIn.handled.perSecond(now)];
      const sends = publishers.has(name) && !isOwnProgram(name);
      const handles =
        readers.has(name) && !(isOwnProgram(name) && unseenLines.some((line) => line.readers.includes(name)));
      return {
        name,
        sent: sends ? standIn.sent.total : null,
        sentPerSecond: sends ? sentPerSecond : null,
        handled: handles ? standIn.handled.total : null,
        handledPerSecond: handles ? handledPerSecond : null,
      };
    }),
    flows: ledger.flows.read(
      now,
      (from, to) =>
        unseen.size === 0 || !(unseen.has(`${from}\n${to}`) || (ownSubjects.has(from) && !to.startsWith('service '))),
    ),
    streams: plan.streams.flatMap(({ name }) => {
      const watch = watchOf(name);
      return watch ? { ...watch.figures, lastGap: sender.lastGapOf(name) } : [];
    }),
    balance: readBalance(ledger, {
      maxReplicas: plan.maxReplicas,
      isOwnProgram,
      backlogOf: (stream, consumer) => watchOf(stream)?.backlogOf(consumer) ?? null,
    }),
  };
}
