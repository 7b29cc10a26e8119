import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { pollUntil, retry, waitUntil } from '#basics/node/wait/index.ts';
import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { JoinSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { quorumOf } from '#broker/cluster/lab/model/topology.ts';
import type { ConsumerDetail } from '#broker/cluster/monitor/model/jsz.ts';
import { siteLinksOf } from '#broker/cluster/ports/model/port-block.ts';
import type { LabListener } from '#features/cluster/service/lab-listener.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { withTimeline } from '#features/event/service/with-timeline.ts';
import type { PublishService } from '#features/message/service/publish/publish-service.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { createConsumer } from '#features/stream/service/consumer-requests.ts';
import { createStream } from '#features/stream/service/create-stream.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { removeStream } from '#features/stream/service/remove-stream.ts';
import { updateStream } from '#features/stream/service/update-stream.ts';
import { bestOf, holdings } from '#features/target/service/node-answers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { recovery } from '../../contract/recovery.ts';
import {
  asideSubject,
  COPIED_UP_TO,
  COPY_OF,
  regionCopies,
  type RegionCopy,
  type ReportedStream,
} from '../../model/region-copies.ts';
import { ACK_MS, bringMessages } from './bring-messages.ts';
import { RegionSession, rescue } from './region-session.ts';

/** How long to wait for the copy to get the last messages before it takes over. */
const LEVEL_MS = 30_000;
/**
 * In a failover, how long to wait for the original stream's subjects to become free. That stream's region may be
 * unreachable and unable to confirm the update that frees them, but the meta leader still applies it.
 */
const FREE_MS = 10_000;
/**
 * How long to wait for a cut-off region to get a meta leader. Its servers need up to 20 s to notice that the old leader
 * is unreachable, and only then accept a rescue (a request to elect one with a reduced quorum). The election can take a
 * second round, and everything takes longer on a busy machine.
 */
const LEADER_MS = 45_000;
/**
 * The pause after a rescue request. A server that accepts it requests votes within 800 ms, and another rescue request
 * before that would restart its timer.
 */
const ELECTION_MS = 1_000;
const RENEW_MS = 5_000;
const AGAIN_MS = 100;
const CATCHING_UP = { timeoutMs: LEVEL_MS, everyMs: AGAIN_MS };

/**
 * Implements disaster recovery between two regions of the lab: mirrors a stream into the other region, fails over to
 * the mirror, and fails back.
 */
export class RecoveryService {
  readonly served: Served<typeof recovery>;
  readonly #lab: LabService;
  readonly #publish: PublishService;
  readonly #listener: LabListener;
  readonly #copies = new Cell<RegionCopy[]>([]);
  #rescued: LabSite | null = null;
  #ending: Promise<void> | null = null;
  #renewAt = 0;

  constructor(options: { lab: LabService; publish: PublishService; listener: LabListener }) {
    this.#lab = options.lab;
    this.#publish = options.publish;
    this.#listener = options.listener;
    options.lab.watch.onAssets(() => {
      const now = this.#now();
      if (!isDeepStrictEqual(now, this.#copies.value)) this.#copies.set(now);
      void this.#whole();
      this.#renewRescue();
    });
    options.lab.onRun(() => {
      this.#rescued = null;
      options.lab.status.notices.dismiss('rescue');
    });
    options.lab.watch.alsoWatchedBy(() => this.#copies.isWatched);
    this.served = serve(recovery, {
      'recovery.copies': () => this.#copies,
      'recovery.protect': async ({ stream, region, name }, { actor }) => {
        const { config } = await readStream(this.#lab.run.account, stream);
        return this.#protect(config, region, name, actor);
      },
      'recovery.takeOver': ({ copy, rescue }, { actor }) => this.#takeOver(copy, rescue, actor),
      'recovery.bringOver': ({ copy }) => this.#bringOver(this.#require(copy, 'in-use')),
      'recovery.prepareReturn': async ({ copy, confirm }, { actor }) => {
        const found = this.#require(copy, 'in-use');
        requireConfirmed(confirm, found.stream);
        if (found.missing !== 0) throw impossible(found.stream, 'it still has messages that the copy lacks');
        await this.#untilWhole(copy);
        const { run, status } = this.#lab;
        // Read the configuration before the deletion, because the new copy needs it.
        const { config } = await retryDuringElection(null, () => readStream(run.account, copy));
        await removeStream(run.account, found.stream, status.group('meta'));
        await this.#protect(config, found.from, found.stream, actor);
      },
    });
  }

  get #gateways(): JoinSnapshot[] {
    return (this.#lab.status.snapshot.value.joins ?? []).filter(({ kind }) => kind === 'gateway');
  }

  get #isJoined(): boolean {
    return this.#gateways.every(({ route }) => route === 'connected');
  }

  /**
   * Whether the two regions are completely cut off from each other. Checks the links, because the servers report a cut
   * only some seconds later.
   */
  async #isApart(): Promise<boolean> {
    const { run, status } = this.#lab;
    const stats = await run.host.linkStats();
    const closed = new Set(stats.flatMap(({ id, mode }) => (mode.at === 'reset' || mode.at === 'hold' ? [id] : [])));
    const links = siteLinksOf(status.sites).filter(({ kind }) => kind === 'gateway');
    return links.every(({ id }) => closed.has(id)) || this.#gateways.every(({ route }) => route === 'none');
  }

  /**
   * If a region was rescued (given a reduced meta quorum) and the regions are connected again, ends the rescue.
   * Resolves when no server uses the reduced quorum any more.
   */
  async #whole(): Promise<void> {
    if (this.#rescued !== null && this.#isJoined) this.#ending ??= this.#endRescue(this.#rescued);
    await this.#ending;
  }

  /**
   * Resolves when the regions share one meta leader again. That takes some seconds after the regions are reconnected.
   *
   * @throws JetlabError `recovery-impossible`
   */
  async #untilWhole(copy: string): Promise<void> {
    const isWhole = async (): Promise<boolean> => {
      await this.#whole();
      return this.#rescued === null;
    };
    if (!(await waitUntil(isWhole, CATCHING_UP))) throw impossible(copy, 'the regions are not connected');
  }

  /**
   * Renews the rescue of a cut-off region, which is the reduced meta quorum that lets it elect a meta leader alone. A
   * rescue expires after 5 minutes, which would leave the region without a leader again. The servers refuse another
   * rescue while the region has a leader, so this method retries until they accept. It sends no request while any
   * gateway between the regions works, because the request would reach both regions.
   */
  #renewRescue(): void {
    const run = this.#lab.runOrNull;
    if (this.#rescued === null || run === null || performance.now() < this.#renewAt) return;
    if (!this.#gateways.every(({ route }) => route === 'none')) return;
    this.#renewAt = performance.now() + RENEW_MS;
    void rescue(run, this.#rescued).catch(() => undefined);
  }

  /**
   * Ends a rescue (a reduced meta quorum) by restarting the rescued region's servers, as soon as the regions are
   * connected. Without a restart, the servers keep the reduced quorum for 5 minutes. After another cut in that time
   * there would be two meta leaders, and the regions would delete each other's streams.
   */
  async #endRescue({ name, nodes }: LabSite): Promise<void> {
    const { status, run } = this.#lab;
    try {
      for (const node of nodes) {
        await run.cluster.restartNode(node, 'supervisor');
        await this.#lab.status.whenSettled(node);
      }
      status.notices.post(
        'rescue',
        `The regions are connected again. Jetlab restarted the nodes of ${name} one by one, because rescued servers could still decide alone for some minutes.`,
      );
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      status.notices.post(
        'rescue',
        `Restart the nodes of ${name}: after the rescue they can still decide alone for some minutes. ${why}`,
      );
    } finally {
      status.publish();
      this.#rescued = null;
      this.#ending = null;
    }
  }

  get #reported(): ReportedStream[] {
    const { status, watch } = this.#lab;
    return [...holdings(watch.answers)].flatMap(([name, held]) => {
      const best = bestOf(held, status.group(`stream/${name}`)?.leader);
      const config = best?.detail.config as StreamConfig | null | undefined;
      if (!best || !config) return [];
      return [{ name, config, lastSeq: best.detail.state.last_seq, nodes: held.map(({ node }) => node) }];
    });
  }

  #now(): RegionCopy[] {
    return this.#lab.status.sites.length < 2 ? [] : regionCopies(this.#reported, this.#lab.status.sites);
  }

  /** @throws JetlabError `recovery-impossible` */
  #require(copy: string, at: RegionCopy['at']): RegionCopy {
    const found = this.#now().find((item) => item.copy === copy);
    if (found?.at === at) return found;
    const reason = { following: 'it is no copy that follows a stream', 'in-use': 'it has not taken over yet' }[at];
    throw impossible(copy, reason);
  }

  async #protect(
    config: StreamConfig,
    region: string,
    wanted: string | undefined,
    by: Actor,
  ): Promise<{ copy: string }> {
    const { status, run } = this.#lab;
    const stream = config.name;
    const site = status.sites.find(({ name, kind }) => name === region && kind === 'region');
    if (status.sites.filter(({ kind }) => kind === 'region').length < 2 || !site) {
      throw impossible(stream, site ? 'the lab has only one region' : `the lab has no region ${region}`);
    }
    if ((config.retention ?? 'limits') !== 'limits') {
      throw impossible(stream, 'it deletes messages when they are acked, and a copy would not');
    }
    if (this.#reported.some(({ name, nodes }) => name === stream && nodes.some((node) => site.nodes.includes(node)))) {
      throw impossible(stream, `it already lives in ${region}`);
    }
    const name = wanted ?? `${stream}_${region.toUpperCase().replaceAll('-', '_')}`;
    const { subjects: _subjects, metadata: _metadata, placement: _placement, ...kept } = config;
    const mirror: StreamConfig = {
      ...kept,
      name,
      mirror: { name: stream },
      placement: { cluster: region, tags: [] },
      num_replicas: Math.min(config.num_replicas ?? 1, site.nodes.length),
    };
    await withTimeline(this.#listener, { kind: 'stream.create', by, stream: name }, () =>
      createStream(run.account, mirror, status.group('meta')),
    );
    return { copy: name };
  }

  async #takeOver(copy: string, mayRescue: boolean, by: Actor) {
    const startedAt = performance.now();
    const { status, run } = this.#lab;
    const { stream, to } = this.#require(copy, 'following');
    const site = status.sites.find(({ name }) => name === to);
    const former = this.#reported.find(({ name }) => name === stream);
    if (!site || !former) throw impossible(copy, 'the servers have not reported it yet');
    return withTimeline(this.#listener, { kind: 'recovery.takeOver', by, stream, copy }, async () => {
      await this.#whole();
      await using region = await RegionSession.open(run, site);
      await this.#untilLed(region, site, mayRescue);
      const isRescued = this.#rescued === site;
      const isJoined = !isRescued && !(await this.#isApart());
      const aside = { ...former.config, subjects: [asideSubject(stream)] };
      if (isJoined) {
        await updateStream(region.account, aside, null, null);
        await this.#untilLevel(region.account, stream, copy);
      } else {
        // Do not wait long for a response: the stream's servers are unreachable. They apply the update when the regions
        // are connected again.
        const asked = { request: `setting ${stream} aside`, stream, timeoutMs: 1_000 };
        await region.account.api.updateStream(stream, aside, asked).catch(() => undefined);
      }
      const upTo = await promote(region.account, copy, former);
      const consumers = await this.#moveConsumers(region.account, stream, copy);
      return { upTo, isRescued, consumers, tookMs: Math.round(performance.now() - startedAt) };
    });
  }

  /**
   * Resolves when the region has a meta leader. A region that is cut off with a minority of the servers gets one only
   * through `rescue`, which lowers its quorum.
   */
  async #untilLed(region: RegionSession, site: LabSite, mayRescue: boolean): Promise<void> {
    const until = performance.now() + LEADER_MS;
    const isMinority = site.nodes.length < quorumOf(this.#lab.status.nodes.length);
    for (;;) {
      const isAlone = isMinority && (await this.#isApart());
      if (isAlone && !mayRescue) throw faultError('region-without-majority', { region: site.name });
      if (isAlone && (await rescue(this.#lab.run, site))) this.#rescued = site;
      const canLead = !isAlone || this.#rescued === site;
      const isLed = canLead && (await region.isLed());
      if (isLed) return;
      if (performance.now() > until) throw faultError('region-without-majority', { region: site.name });
      await delay(ELECTION_MS);
    }
  }

  async #untilLevel(account: AccountSession, stream: string, copy: string): Promise<void> {
    const readBoth = () => Promise.all([readStream(account, stream), readStream(account, copy)]);
    const isLevel = ([origin, mirror]: readonly [StreamDetail, StreamDetail]): boolean =>
      mirror.state.last_seq >= origin.state.last_seq;
    const last = await pollUntil(readBoth, isLevel, CATCHING_UP);
    if (isLevel(last)) return;
    throw labError('not-ready-in-time', {
      what: `${copy} getting the last messages of ${stream}`,
      seconds: LEVEL_MS / 1_000,
      lastSeen: `${last[1].state.last_seq} of ${last[0].state.last_seq}`,
    });
  }

  /**
   * Recreates the original stream's durable consumers on the copy. Both streams have the same sequences, so each
   * consumer continues where it was.
   */
  async #moveConsumers(account: AccountSession, stream: string, copy: string): Promise<number> {
    const held = holdings(this.#lab.watch.answers).get(stream) ?? [];
    const best = bestOf(held, this.#lab.status.group(`stream/${stream}`)?.leader);
    const durable = (best?.detail.consumer_detail ?? []).filter(({ config }) => (config?.durable_name ?? '') !== '');
    for (const detail of durable) {
      const { opt_start_time: _time, ...rest } = detail.config as ConsumerConfig;
      await createConsumer(account, copy, {
        ...rest,
        deliver_policy: 'by_start_sequence',
        opt_start_seq: doneUpTo(detail) + 1,
      });
    }
    return durable.length;
  }

  async #bringOver({ stream, copy }: RegionCopy): Promise<{ brought: number; twice: number }> {
    await this.#untilWhole(copy);
    const { account } = this.#lab.run;
    const from = await untilAside(account, stream);
    const into = await retryDuringElection(null, () => readStream(account, copy));
    const upTo = Number(into.config.metadata?.[COPIED_UP_TO] ?? 0);
    const to = await this.#publish.to({ how: 'jetstream', timeoutMs: ACK_MS });
    const done = await bringMessages({ account, from, into, upTo, to });
    const metadata = { ...into.config.metadata, [COPIED_UP_TO]: String(from.state.last_seq) };
    await updateStream(account, { ...into.config, metadata }, null, null);
    return done;
  }
}

/**
 * Returns the sequence after which the recreated consumer must continue. The ack floor alone is not enough: for a
 * consumer that has never had an ack, a restart of the servers resets the ack floor but keeps the start position.
 */
function doneUpTo({ config, delivered, ack_floor: floor, num_ack_pending: open }: ConsumerDetail): number {
  const begun = open === 0 ? (delivered?.stream_seq ?? 0) : ((config as ConsumerConfig).opt_start_seq ?? 1) - 1;
  return Math.max(floor?.stream_seq ?? 0, begun);
}

/**
 * Waits until the original stream reports the placeholder subject in place of its own subjects. After a network
 * partition, it keeps storing messages until its servers have caught up with the meta group.
 */
async function untilAside(account: AccountSession, stream: string): Promise<StreamDetail> {
  const read = () => retryDuringElection(null, () => readStream(account, stream));
  const isAside = ({ config }: StreamDetail): boolean => config.subjects?.includes(asideSubject(stream)) === true;
  const found = await pollUntil(read, isAside, CATCHING_UP);
  if (!isAside(found)) throw impossible(stream, 'it still has its subjects. Try again in a moment');
  return found;
}

/**
 * Turns the mirror `copy` into a normal stream with the subjects of the original stream, `former`. Returns the last
 * sequence that the mirror had copied.
 */
async function promote(account: AccountSession, copy: string, former: ReportedStream): Promise<number> {
  const attempt = async (): Promise<number> => {
    const { config, state } = await readStream(account, copy);
    const { mirror: _mirror, ...own } = config;
    const metadata = { ...own.metadata, [COPY_OF]: former.name, [COPIED_UP_TO]: String(state.last_seq) };
    const subjects = former.config.subjects ?? [former.name];
    await updateStream(account, { ...own, subjects, metadata }, null, null);
    return state.last_seq;
  };
  // Retry on a subject overlap, because the former stream may not have released the subjects yet.
  return retry(attempt, (error) => isJetlabError(error, 'subject-overlap'), { timeoutMs: FREE_MS, everyMs: AGAIN_MS });
}

function impossible(stream: string, reason: string): JetlabError {
  return faultError('recovery-impossible', { stream, reason });
}
