import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { until, type TestCluster } from '#broker/testing/index.ts';
import { MAX_PAGE } from '../../call/model/call-log.ts';
import type { Span, SpanTree } from '../model/trace.ts';
import { GeneratedSystem, type SystemKind } from './generated-system.ts';

export interface TieFigures {
  /** The messages that a handler has sent, by its own log. Each attempt counts. */
  ties: number;
  /** Those that a trace has beneath the right message, not as a guess. */
  found: number;
  /** Those that it has as a guess, and how many of these are right. */
  guessed: number;
  guessedRight: number;
  /** Those that are not found, although the program got only one message with their id. */
  missed: number;
  /** The ties of any kind that are shown as known, and that its own log contradicts. */
  wrong: string[];
}

/** Runs a generated system, asks for the trace of each order, and holds the ties against its own log. */
export async function compareTies(
  lab: TestCluster,
  kind: SystemKind,
  seed: number,
  orders: number,
): Promise<TieFigures> {
  await using system = await GeneratedSystem.generate(kind, seed);
  const urls = [lab.urls].flat();
  await system.start(urls, urls.length);
  const own = await connect({ servers: urls, name: 'jetlab-own-log', reconnectTimeWait: 50 });
  const manager = await jetstreamManager(own, { timeout: 1_000 });
  await system.sendOrders(orders, async (order) => {
    if (!kind.killsLeader || order !== orders >> 1) return;
    await lab.kill(
      (await manager.streams.info(system.streams[seed % system.streams.length] ?? '')).cluster?.leader ?? '',
    );
  });
  await until(
    'the system is done',
    async () => {
      const all = await Promise.all(system.streams.map((stream) => manager.consumers.info(stream, 'work')));
      return system.isQuiet && all.every(({ num_pending, num_ack_pending }) => num_pending + num_ack_pending === 0);
    },
    { withinMs: 90_000 },
  );
  await own.close();

  const tags = await tagsOf(lab, system.programs);
  const figures: TieFigures = { ties: 0, found: 0, guessed: 0, guessedRight: 0, missed: 0, wrong: [] };
  const seen = new Set<number>();
  for (const [call, { tag, isSent }] of tags) {
    if (isSent && system.ownLog.has(tag)) figures.ties++;
    if (isSent && system.ownLog.get(tag)?.alike.size === 1) figures.missed++;
    if (seen.has(call)) continue;
    const tree = (await lab.host.calls.trace({
      start: { call },
      facts: { streams: [], mappings: {} },
      copy: null,
    })) as SpanTree;
    for (const span of tree.spans) {
      if (span.call === null || seen.has(span.call)) continue;
      seen.add(span.call);
      judge(span, tree.spans, (each) => tags.get(each.call ?? 0)?.tag, system, figures);
    }
  }
  return figures;
}

function judge(
  span: Span,
  spans: Span[],
  tagOf: (span: Span) => string | undefined,
  { ownLog }: GeneratedSystem,
  figures: TieFigures,
): void {
  let parent = spans[span.parent ?? -1];
  const certainties = [span.tie?.certainty];
  // A message that was stored without an ack has a row of its own.
  for (; parent?.kind === 'stored'; parent = spans[parent.parent ?? -1]) certainties.push(parent.tie?.certainty);
  const tag = tagOf(span);
  if (parent === undefined || parent.call === null || tag === undefined) return;
  const cause = span.kind === 'send' ? ownLog.get(tag) : { tag, delivery: null };
  const isOfMessage = cause?.tag === tagOf(parent);
  const isRight =
    isOfMessage && (span.tie?.certainty !== 'known' || (cause?.delivery ?? parent.delivery) === parent.delivery);
  const isGuess = certainties.includes('guess');
  if (!isGuess && !isRight)
    figures.wrong.push(
      `${span.program} ${span.name} ${tag} beneath ${tagOf(parent)} ${parent.name}, by ${span.tie?.by}; its own log has ${JSON.stringify(cause)}`,
    );
  if (span.kind !== 'send' || cause === undefined) return;
  if (isGuess) [figures.guessed, figures.guessedRight] = [figures.guessed + 1, figures.guessedRight + Number(isRight)];
  else if (isRight)
    [figures.found, figures.missed] = [figures.found + 1, figures.missed - Number(ownLog.get(tag)?.alike.size === 1)];
}

/** The tag of each call that has a message of the system, oldest first. */
async function tagsOf(
  { host }: TestCluster,
  programs: string[],
): Promise<Map<number, { tag: string; isSent: boolean }>> {
  const pages = await Promise.all(
    programs.map((program) => host.calls.page({ filter: { program, search: '"tag"' }, limit: MAX_PAGE })),
  );
  const tags = new Map<number, { tag: string; isSent: boolean }>();
  for (const { id } of pages.flatMap(({ calls }) => calls).sort((a, b) => a.id - b.id)) {
    const [frame] = (await host.calls.detail(id))?.frames ?? [];
    const tag = /"tag":"(\w+)"/.exec(Buffer.from(frame?.payload ?? '', 'base64').toString())?.[1];
    if (tag !== undefined) tags.set(id, { tag, isSent: frame?.from === 'program' });
  }
  return tags;
}
