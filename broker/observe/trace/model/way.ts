import type { Span, SpanTree } from './trace.ts';

const FAILED_SENDS = new Set<Span['outcome']>(['refused', 'denied', 'no-responders', 'service-error', 'unanswered']);
const STUCK = new Set<Span['outcome']>(['unread', 'paused']);

/** The counted spans of a trace, and the questions that its sentence and figures ask about them. */
export class Way {
  readonly spans: Span[];
  readonly now: number;
  readonly #all: readonly Span[];
  readonly #children: Map<number | null, Span[]>;

  constructor({ spans, readAt }: SpanTree) {
    this.#all = spans;
    this.now = readAt;
    this.spans = spans.filter(({ isCounted }) => isCounted);
    this.#children = Map.groupBy(this.spans, (span) => this.parentOf(span)?.id ?? null);
  }

  get start(): number {
    return this.roots.reduce((first, { at }) => Math.min(first, at), Infinity);
  }

  /** The first cause, and its retries. */
  get roots(): Span[] {
    return this.#children.get(null) ?? [];
  }

  /**
   * The span that ends last. A wait for a consumer that nobody reads would make every trace endless, so it counts only
   * if no other consumer got the message.
   */
  get last(): Span | undefined {
    const isAside = (span: Span) =>
      STUCK.has(span.outcome) &&
      this.siblingsOf(span).some(({ kind, consumer }) => kind === 'input' && consumer !== span.consumer);
    const timed = this.spans.filter((span) => span.kind !== 'absence' && !isAside(span));
    return latestOf(timed, (span) => this.endOf(span));
  }

  /** The last program that the message has reached. One that only answers a request on the way is no goal. */
  get goal(): Span | undefined {
    const inputs = this.spans.filter(({ kind }) => kind === 'input');
    const isAsked = (span: Span) => this.parentOf(span)?.name === 'request';
    return (
      latestOf(
        inputs.filter((span) => !isAsked(span)),
        ({ at }) => at,
      ) ?? latestOf(inputs, ({ at }) => at)
    );
  }

  /** The ends at which the message went no further, although it should have. */
  get failures(): Span[] {
    return this.spans.filter((span) => {
      if (span.outcome === 'terminated' || span.outcome === 'given-up' || span.outcome === 'removed') return true;
      if (!isFailedSend(span) && span.outcome !== 'not-received') return false;
      const isRetried = this.siblingsOf(span).some(({ at, subject }) => at > span.at && subject === span.subject);
      return !isRetried && !this.ancestorsOf(span).some((input) => this.#isHandledAgain(input));
    });
  }

  /** The spans that go on, those that cannot move first. */
  get open(): Span[] {
    const open = this.spans.filter(({ endedAt }) => endedAt === null);
    return open.toSorted((a, b) => Number(STUCK.has(b.outcome)) - Number(STUCK.has(a.outcome)) || b.depth - a.depth);
  }

  endOf({ endedAt }: Span): number {
    return endedAt ?? this.now;
  }

  parentOf({ parent }: Span): Span | undefined {
    const span = parent === null ? undefined : this.#all[parent];
    return span?.isCounted ? span : undefined;
  }

  childrenOf({ id }: Span): Span[] {
    return this.#children.get(id) ?? [];
  }

  /** The spans with the same cause, with this one. */
  siblingsOf(span: Span): Span[] {
    return this.#children.get(this.parentOf(span)?.id ?? null) ?? [];
  }

  ancestorsOf(span: Span): Span[] {
    const found: Span[] = [];
    for (let above = this.parentOf(span); above !== undefined; above = this.parentOf(above)) found.push(above);
    return found;
  }

  /** All that had to happen before a span, oldest first: its causes, and their earlier waits and attempts. */
  before(last: Span): Span[] {
    const isAttempt = (earlier: Span, span: Span) =>
      span.consumer === null
        ? isFailedSend(earlier) && earlier.subject === span.subject
        : earlier.consumer === span.consumer;
    return [last, ...this.ancestorsOf(last)]
      .reverse()
      .flatMap((span) =>
        this.siblingsOf(span).filter(
          (other) =>
            other === span ||
            (other.id < span.id &&
              (isAttempt(other, span) || (other.kind === 'wait' && other.consumer === span.consumer))),
        ),
      );
  }

  /** Whether the program gave a delivery back, or left it, so that it comes again. */
  #isHandledAgain(span: Span): boolean {
    if (span.kind !== 'input' || span.consumer === null) return false;
    return this.siblingsOf(span).some(({ id, consumer }) => id > span.id && consumer === span.consumer);
  }
}

export function isFailedSend({ kind, outcome }: Pick<Span, 'kind' | 'outcome'>): boolean {
  return kind === 'send' && FAILED_SENDS.has(outcome);
}

function latestOf(spans: readonly Span[], timeOf: (span: Span) => number): Span | undefined {
  return spans.reduce<Span | undefined>((last, span) => (last && timeOf(last) > timeOf(span) ? last : span), undefined);
}
