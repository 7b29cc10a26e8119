import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { lineKey, rateText } from '#features/design/model/system/drawing.ts';
import { serviceOfInput } from '#features/design/model/system/system.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';
import type { SeenUse, SeenUses } from '#features/rollout/model/programs/seen-uses.ts';
import { lineOfUse } from '#features/rollout/model/programs/uses.ts';
import type { FlowFigures } from '../draw-figures.ts';

/** What the call log and the servers say of the programs, for the layout by flow. */
export function figuresOfPrograms({ all, running }: SeenUses): FlowFigures {
  const { programs, stored, backlogs, way } = running;
  const byLine = Map.groupBy(all, (use) => lineKey(lineOfUse(use)));
  const byService = Map.groupBy(all, (use) => lineKey(lineOfUse({ ...use, input: null })));
  // A design can give an output another input than the calls do, or none.
  const usesOn = ({ from, to }: Line): SeenUse[] =>
    (from.startsWith('input ')
      ? (byLine.get(lineKey({ from, to })) ?? byService.get(lineKey({ from: `service ${serviceOfInput(from)}`, to })))
      : byService.get(lineKey({ from, to }))) ?? [];
  const consumerOf = ({ program, target, isTemporary }: SeenUse) =>
    program.consumers.find(({ stream, name }) =>
      isTemporary ? name === null && target.startsWith(`${stream}/`) : target === `${stream}/${name}`,
    );
  const isGrowing = (stream: string | null): boolean =>
    Object.entries(backlogs).some(([path, own]) => path.startsWith(`${stream}/`) && own.growthPerSecond > 0);

  return {
    rateOn(line) {
      const rates = usesOn(line).map(
        (use) => (use.output ?? (use.verb === 'reads' ? consumerOf(use) : use.inputs[0]))?.perSecond ?? 0,
      );
      return rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate);
    },
    troubleOn({ metered = [] }) {
      const errors = metered.flatMap(usesOn).reduce((sum, { output }) => sum + (output?.errors ?? 0), 0);
      return errors === 0 ? null : { text: formatCountOf(errors, 'error'), tone: 'down' };
    },
    ofService(name) {
      const program = programs.find((own) => own.name === name);
      if (program === undefined) return { text: 'never seen' };
      if (!program.isConnected) return { text: 'has ended' };
      // A link sees when a message arrives, and not when its handler begins.
      const inProgramMs = Math.max(0, ...program.inputs.map((input) => input.inProgramMs ?? 0));
      const ackMs =
        program.inputs.length > 0
          ? null
          : program.outputs.find(({ verb, tookMs }) => verb !== 'requests' && tookMs !== null)?.tookMs;
      const time =
        inProgramMs > 0 ? `takes ${formatLength(inProgramMs)}` : ackMs ? `ack in ${formatLength(ackMs)}` : '';
      return { text: [program.instances > 1 && `${program.instances} ×`, time].filter(Boolean).join(' ') };
    },
    ofStore: (name) =>
      Object.hasOwn(stored, name)
        ? { text: `${formatCount(stored[name] ?? 0)} stored` }
        : { text: 'not on the cluster' },
    ofConsumer(path) {
      const use = all.find(({ verb, target }) => verb === 'reads' && target === path);
      const { waitMs = null, redeliveredPerSecond = 0 } = (use && consumerOf(use)) ?? {};
      const { backlog = null, growthPerSecond = 0 } = backlogs[path] ?? {};
      return {
        backlog,
        growthPerSecond,
        waitMs,
        remark: redeliveredPerSecond > 0 ? `${rateText(redeliveredPerSecond)} redelivered` : '',
      };
    },
    way: way && {
      name: `${way.from} to ${way.to}`,
      totalMs: way.totalMs,
      busyMs: way.inProgramsMs,
      busy: 'in programs',
      waitsIn: way.waitsIn,
      isRising: isGrowing(way.waitsIn),
    },
  };
}
