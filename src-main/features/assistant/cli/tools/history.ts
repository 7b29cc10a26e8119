import { z } from 'zod';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import { valueOf } from '#cli/lab.ts';
import { electionError } from '#features/election/model/errors.ts';
import type { Election } from '#features/election/model/observed.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { nodeAsset, parseAssetId } from '#features/history/model/asset.ts';
import { FIGURES } from '#features/history/model/figures.ts';
import { groupId } from '#features/target/cli/group-id.ts';
import { DATA_NOTICE, fittingRows } from '../../model/answer.ts';
import { saveChart } from '../save-chart.ts';
import { badInput, Millis, tool } from '../tool.ts';

const STEPS = 30;
const MAX_EVENTS = 5_000;

/** Reduces a timeline event to the few fields that the assistant needs. */
export function eventOf({ at, endedAt, text, actor }: TimelineEvent) {
  return { at, text, by: actor ?? undefined, lastedMs: endedAt === null ? undefined : endedAt - at };
}

export const history = tool({
  name: 'history',
  title: 'What happened',
  description:
    'The past, newest first. changes: what changed in configurations, streams, consumers, leaders, nodes and rates, and who did it. events: the timeline with every act, election, advisory and gap. figures: rates, sizes and backlogs of one thing over time.',
  input: z.strictObject({
    view: z.enum(['changes', 'events', 'figures']).default('changes'),
    about: z.string().optional().describe('a node, STREAM or STREAM/CONSUMER; figures needs it'),
    since: Millis.prefault('1h').describe('how far back, at most 7d'),
    until: Millis.optional().describe('how long ago the time ends'),
    limit: z.number().int().min(1).max(100).default(20),
  }),
  does: 'reads',
  isLabOnly: true,
  async run({ view, about, since, until = 0, limit }, call) {
    const { host } = await call.lab();
    const range = { from: Date.now() - since, to: Date.now() - until };
    const asset = about === undefined ? null : isNodeName(about) ? nodeAsset(about) : groupId(about);
    /** Whether an event is about the requested asset. The events of a consumer also count for its stream. */
    const isAbout = (id: string | null) =>
      asset === null || id === asset || id?.startsWith(`consumer/${about}/`) === true;
    const newest = <Row>(all: Row[], isWhole: boolean) => {
      const rows = fittingRows(all.slice(0, limit));
      const more =
        rows.length < all.length || !isWhole ? 'There are older ones. Use until, about or limit.' : undefined;
      return { notice: DATA_NOTICE, rows, more };
    };
    if (view === 'events') {
      const { events, total } = await host.call('timeline.range', { ...range, limit: MAX_EVENTS });
      const wanted = events.filter(({ group, node }) => isAbout(group) || node === about);
      return newest(wanted.toReversed().map(eventOf), total === events.length);
    }
    if (view === 'changes') {
      const { changes, total, looked } = await host.call('history.changes', range);
      const rows = changes
        .filter((change) => isAbout(change.thing))
        .map(({ at, text, by }) => ({ at, text, by: by ?? undefined }));
      return { ...newest(rows, total === changes.length), watched: looked };
    }
    if (asset === null) throw badInput('history', 'figures needs "about"');
    const { from, stepMs, figures } = await host.call('history.series', { thing: asset, ...range, steps: STEPS });
    const first = Math.min(
      ...figures.map((values) => values.findIndex((value) => value !== null)).filter((at) => at >= 0),
    );
    if (first === Infinity) return { more: 'Jetlab has no figures of this time.' };
    const named = FIGURES[parseAssetId(asset)?.kind ?? 'node'].map(
      ({ id }, i) => [id, figures[i]?.slice(first)] as const,
    );
    return {
      from: from + first * stepMs,
      stepMs,
      order: 'oldest first; null where Jetlab has no data',
      ...Object.fromEntries(named),
    };
  },
});

export const election = tool({
  name: 'election',
  title: 'The last election',
  description:
    'The last Raft election of a group step by step, as Jetlab heard it between the servers: silence, requests, votes.',
  input: z.strictObject({
    group: z.string().optional().describe('meta, STREAM or STREAM/CONSUMER; by default the newest election'),
    picture: z.boolean().default(false).describe('also draw it for the user'),
  }),
  does: 'reads',
  isLabOnly: true,
  async run({ group, picture }, call) {
    const observed = await valueOf(await call.lab(), 'election.last', null);
    const begunAt = ({ messages }: Election) => messages[0]?.at ?? 0;
    const [found] = observed
      .filter((item) => group === undefined || item.group === groupId(group))
      .toSorted((a, b) => begunAt(b) - begunAt(a));
    if (found === undefined) throw electionError('election-unheard', { group: group ?? null });
    const { electionSteps } = await import('#features/election/model/steps.ts');
    const { electionDiagram } = await import('#features/election/model/diagram.ts');
    const label = found.group.replace(/^\w+\//, '');
    return {
      group: label,
      won: found.won,
      steps: electionSteps(found).map(({ at, sentence, why }) => ({ at, what: sentence, rule: why ?? undefined })),
      picture: picture ? await saveChart(call, 'election', electionDiagram(found, label)) : undefined,
    };
  },
});
