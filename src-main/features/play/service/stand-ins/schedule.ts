import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { Pacer } from '#broker/cluster/load/index.ts';
import { placeholdersByName } from '#features/design/model/placeholder.ts';
import type { FanOut } from '../../model/fan-out.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { Publication, PlayPlan } from '../../model/plan.ts';
import type { PlayStatus } from '../../model/status.ts';
import { composerOf, type Compose } from './compose.ts';
import type { Sender } from './sender.ts';
import type { StandIn } from './stand-in.ts';

/** The maximum rate of all stand-ins together, however fast the machine is. */
const MAX_PER_SECOND = 10_000;
const MAX_BYTES_PER_SECOND = 20_000_000;
/** With all that handlers send because of them, the messages may be so many times that. */
const CAUSED_FACTOR = 5;
const ADJUST_EVERY_MS = 1_000;
/**
 * The event loop utilization above which the stand-ins slow down. Otherwise the process would fall behind with reading,
 * and cause losses itself.
 */
const MAX_BUSY = 0.92;
/** The lowest total rate to which the stand-ins are slowed down. A rate this low cannot be why the machine is busy. */
const MIN_PER_SECOND = 200;

export interface PacedPublication {
  publication: Publication;
  standIn: StandIn;
  compose: Compose;
  perSecond: number;
  pacer: Pacer;
  /** The stream from which the publication's last message expected an ack; `null` if there was none. */
  stream: string | null;
}

/**
 * Decides when the next message of each publication is sent. If the machine cannot keep up, it reduces all rates by the
 * same factor.
 */
export class Schedule {
  publications: PacedPublication[] = [];
  #byKey = new Map<string, PacedPublication>();
  readonly #ledger: Ledger;
  readonly #sender: Sender;
  /**
   * The virtual time by which publishes are scheduled, in milliseconds. It advances at `#share` times real time, and
   * stands still while publishing is paused.
   */
  #clock = 0;
  #tickedAt: number | null = null;
  #wanted = 0;
  /** The planned messages per second, with those that they cause. */
  #load = 0;
  #maxShare = 1;
  /** The estimated number of messages per second that this machine can handle. */
  #capacity = Infinity;
  #sent = 0;
  /** The number of planned messages that were not sent, for each reason. */
  readonly #unsent = { disconnected: 0, unacked: 0, slowed: 0 };
  readonly #disconnected = new Set<string>();
  #adjusted = { at: 0, usage: performance.eventLoopUtilization() };

  constructor(ledger: Ledger, sender: Sender) {
    this.#ledger = ledger;
    this.#sender = sender;
  }

  get scaledDown(): PlayStatus['scaledDown'] {
    const share = this.#share;
    const { disconnected, unacked, slowed } = this.#unsent;
    const unsent = (count: number, why: string): string[] =>
      count < 1
        ? []
        : [
            `${formatCountOf(Math.floor(count), 'planned message was', 'planned messages were')} not sent, because ${why}.`,
          ];
    const texts = [
      ...(share < 1 ? [this.#slowedText] : unsent(slowed, 'the stand-ins were slowed down for a while')),
      ...unsent(disconnected, `${formatFew([...this.#disconnected])} had no connection`),
      ...unsent(unacked, 'too many others waited for their acks'),
    ];
    if (texts.length === 0) return null;
    const sentShare = this.#sent / (this.#sent + disconnected + unacked + slowed);
    return { share: share < 1 ? share : sentShare, text: texts.join(' ') };
  }

  get #slowedText(): string {
    const share = this.#share;
    const [sent, wanted] = [share * this.#wanted, this.#wanted].map((rate) =>
      rate < 1 ? rate.toPrecision(1) : formatCount(Math.round(rate)),
    );
    const why = share < this.#maxShare ? 'this machine manages no more now' : 'Play sends no more';
    return `The stand-ins send ${sent} of the planned ${wanted} messages a second, because ${why}.`;
  }

  use(
    { publications, placeholders }: PlayPlan,
    fanOut: FanOut,
    standInOf: (publication: Publication) => StandIn,
  ): void {
    const before = this.#byKey;
    const byName = placeholdersByName(placeholders);
    this.publications = publications.map((publication) => {
      const standIn = standInOf(publication);
      const perSecond = standIn.isActive ? publication.perSecond * standIn.knobs.rateFactor : 0;
      const known = before.get(publication.key);
      const pacer = known?.perSecond === perSecond ? known.pacer : new Pacer(perSecond, this.#clock);
      const compose = known?.publication === publication ? known.compose : composerOf(publication, byName);
      return { publication, standIn, compose, perSecond, pacer, stream: null };
    });
    this.#byKey = new Map(this.publications.map((paced) => [paced.publication.key, paced]));
    this.#wanted = this.publications.reduce((sum, { perSecond }) => sum + perSecond, 0);
    const bytes = this.publications.reduce((sum, { perSecond, publication }) => sum + perSecond * publication.size, 0);
    const caused = (figure: 'messages' | 'bytes'): number =>
      this.publications.reduce((sum, own) => sum + own.perSecond * (fanOut[own.publication.key]?.[figure] ?? 0), 0);
    this.#load = this.#wanted + caused('messages');
    this.#maxShare = Math.min(
      1,
      MAX_PER_SECOND / Math.max(this.#wanted, this.#load / CAUSED_FACTOR),
      MAX_BYTES_PER_SECOND / Math.max(bytes, (bytes + caused('bytes')) / CAUSED_FACTOR),
    );
  }

  /** An edit can remove a publication while a handler is about to send it. */
  composerOf(publication: Publication): Compose {
    return this.#byKey.get(publication.key)?.compose ?? composerOf(publication, new Map());
  }

  get isPaused(): boolean {
    return this.#tickedAt === null;
  }

  pause(): void {
    this.#tickedAt = null;
  }

  resume(now: number): void {
    this.#tickedAt ??= now;
  }

  /** Publishes the messages that are due. */
  tick(now: number): void {
    if (this.#tickedAt === null) return;
    this.#clock += (now - this.#tickedAt) * this.#share;
    this.#unsent.slowed += ((now - this.#tickedAt) / 1_000) * (1 - this.#share) * this.#wanted;
    this.#tickedAt = now;
    for (const paced of this.publications) {
      const { publication, standIn, pacer, perSecond } = paced;
      if (perSecond === 0) continue;
      let due = pacer.take(this.#clock, Math.ceil(perSecond * this.#share * 0.25));
      if (this.#sender.isFull(paced.stream)) {
        this.#unsent.unacked += due;
        continue;
      }
      for (; due > 0; due -= 1) {
        const instance = standIn.nextInstance();
        if (instance === undefined) {
          if (standIn.isStarting) break;
          this.#unsent.disconnected += due;
          this.#disconnected.add(standIn.name || 'Jetlab');
          break;
        }
        this.#sent += 1;
        const { id, count } = this.#ledger.nextId(publication);
        paced.stream = this.#sender.send({ standIn, instance, publication, id, message: paced.compose(count) }, now);
      }
    }
    if (now - this.#adjusted.at >= ADJUST_EVERY_MS) this.#adjust(now);
  }

  get #share(): number {
    return Math.min(this.#maxShare, this.#capacity / this.#load);
  }

  #adjust(now: number): void {
    const usage = performance.eventLoopUtilization();
    const { utilization } = performance.eventLoopUtilization(usage, this.#adjusted.usage);
    const isFirst = this.#adjusted.at === 0;
    this.#adjusted = { at: now, usage };
    if (isFirst) return;
    if (utilization > MAX_BUSY || this.#sender.isOverloaded) {
      this.#capacity = Math.max(MIN_PER_SECOND, this.#share * this.#load * 0.7);
    } else this.#capacity *= 1.1;
  }
}
