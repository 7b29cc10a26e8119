import { formatCount } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { FlowFigures } from '#features/canvas/model/draw-figures.ts';
import type { Link } from '#features/design/model/system/drawing.ts';
import { flowOn, type PlayStatus } from './status.ts';
import { nameOfWay } from './time-words.ts';

/**
 * What Play has measured, for the layout by flow.
 *
 * @param lost the lost messages that each link shows
 */
export function figuresOfPlay(status: PlayStatus, lost: ReadonlyMap<Link, number>): FlowFigures {
  const {
    services,
    streams,
    times: { stages, ways },
  } = status;
  const [way] = ways;
  const waitsAt = stages.find(({ row }) => row === way?.waitsAt);
  return {
    rateOn: (line) => flowOn(status, line),
    troubleOn(link) {
      if (lost.has(link)) return { text: `${formatCount(lost.get(link) ?? 0)} lost`, tone: 'down' };
      const asked = link.isRequest
        ? status.times.requests.filter(({ subject }) => link.routes.some((route) => route.subject.name === subject))
        : [];
      const timedOut = asked.reduce((sum, own) => sum + own.timedOut, 0);
      return timedOut === 0 ? null : { text: `${formatCount(timedOut)} timed out`, tone: 'down' };
    },
    ofService(name) {
      const { knobs } = services.find((service) => service.name === name) ?? {};
      if (knobs === undefined) return null;
      if (knobs.isOwnProgram) return { text: 'your program' };
      if (!knobs.isRunning) return { text: 'stopped', tone: 'down' };
      const own = stages.filter(({ service }) => service === name);
      const workMs = Math.max(0, ...own.map((stage) => stage.workMs?.median ?? 0));
      const text = [knobs.instances > 1 && `${knobs.instances} ×`, workMs >= 0.5 && `works ${formatLength(workMs)}`]
        .filter(Boolean)
        .join(' ');
      return { text, tone: own.some(({ growthPerSecond }) => growthPerSecond > 0) ? 'late' : undefined };
    },
    ofStore(name) {
      const stream = streams.find((other) => other.name === name);
      if (stream === undefined) return null;
      if (stream.leader === null || stream.messages === null) return { text: 'no leader', tone: 'late' };
      return {
        text:
          stream.keys === null
            ? `${formatCount(stream.messages)} stored`
            : `${formatCount(stream.keys)} ${name.startsWith('OBJ_') ? 'objects' : 'keys'}`,
      };
    },
    ofConsumer(path) {
      const [streamName, name] = path.split('/');
      const stream = streams.find((other) => other.name === streamName);
      const consumer = stream?.consumers.find((other) => other.name === name);
      const own = stages.filter((stage) => stage.consumer === path);
      const sum = (figure: 'backlog' | 'growthPerSecond') => own.reduce((all, stage) => all + stage[figure], 0);
      const waits = own.flatMap(({ waitMs, stalledMs }) => stalledMs ?? waitMs?.median ?? []);
      if (consumer === undefined) return null;
      const remark = consumer.redelivered ? `${formatCount(consumer.redelivered)} redelivered` : '';
      // The ledger does not know the messages of a user's program.
      const backlog = Math.max(sum('backlog'), consumer.pending ?? 0);
      return {
        backlog,
        growthPerSecond: sum('growthPerSecond'),
        waitMs: waits.length > 0 ? Math.max(...waits) : null,
        remark,
      };
    },
    way:
      way === undefined
        ? null
        : {
            name: nameOfWay(way),
            totalMs: way.totalMs.median,
            busyMs: way.workMs.median,
            busy: 'working',
            waitsIn: waitsAt === undefined || waitsAt.through.kind === 'core' ? null : waitsAt.through.stream,
            isRising: (waitsAt?.growthPerSecond ?? 0) > 0,
          },
  };
}
