import type { Socket } from 'node:net';
import type { MakeStage, Sink, Stage } from './stage.ts';

type FlowEnd = 'source' | 'sink';

export interface Tap {
  make: MakeStage;
  at: FlowEnd;
}

/**
 * Pipes one direction of a proxied connection through stages, each of which applies a fault such as a delay.
 *
 *     source ──► stage ──► stage ──► … ──► sink
 *       ▲          │         │              │
 *       └ paused ◄─┴─ full ◄─┴──── full ◄───┘
 *
 * Bytes are written in the same turn of the event loop in which they are read. Without stages there is only one `write`
 * between the two sockets. Memory is bounded: while the sink or a stage is full, the flow does not read the source, and
 * TCP slows the sender. The end of the stream passes the stages like a byte, so half-closed connections work.
 *
 * A tap is one more stage, next to the side that opened the connection (the dialer). It sees exactly what the dialer
 * sends and receives, and it stays when the other stages are replaced. A filter is a stage between the tap and the
 * dialer. It is never replaced, and never full.
 */
export class Flow {
  readonly #source: Socket;
  readonly #sink: Socket;
  readonly #onBytes: (count: number) => void;
  readonly #onEnd: () => void;
  /**
   * The entry and the exit of the flow. If the flow has a filter, it sits at the end that faces the side that opened
   * the connection.
   */
  readonly #input: Pick<Stage, 'push' | 'end'>;
  readonly #exit: Pick<Stage, 'push' | 'end'>;
  #stages: Stage[] = [];
  #head: Pick<Stage, 'push' | 'end'>;
  #tap: { stage: Stage; at: FlowEnd } | null = null;
  #sourceEnded = false;
  #sinkFull = false;
  #readAhead = 0;
  #sinkEnded = false;
  #closed = false;

  /**
   * `onBytes` gets the number of bytes written to the sink. `onEnd` is called after the end of the stream was written.
   */
  constructor(options: {
    source: Socket;
    sink: Socket;
    stages: MakeStage[];
    tap: Tap | null;
    filter: Tap | null;
    onBytes: (count: number) => void;
    onEnd: () => void;
  }) {
    this.#source = options.source;
    this.#sink = options.sink;
    this.#onBytes = options.onBytes;
    this.#onEnd = options.onEnd;
    const filtered = (at: FlowEnd, next: Pick<Stage, 'push' | 'end'>) =>
      options.filter?.at === at ? options.filter.make({ ...next, drained() {} }) : next;
    this.#input = filtered('source', { push: (chunk) => this.#first.push(chunk), end: () => this.#first.end() });
    this.#exit = filtered('sink', this.#socket);
    this.#head = this.#output;
    this.setStages(options.stages);
    this.setTap(options.tap);
    this.#sink.on('drain', this.#onDrain);
    this.#source.on('data', this.push);
    this.#source.on('end', this.#onSourceEnd);
    this.#adjust();
  }

  /** Replaces the stages. Data that waited in the old stages passes through the new ones before any newer data. */
  setStages(make: MakeStage[]): void {
    const held = this.#stages.toReversed().flatMap((stage) => stage.takeAll());
    this.#stages = [];
    let next: Pick<Stage, 'push' | 'end'> = this.#output;
    for (const makeStage of make.toReversed()) {
      const { push, end } = bind(next);
      const stage = makeStage({ push, end, drained: () => this.#adjust() });
      this.#stages.unshift(stage);
      next = stage;
    }
    this.#head = next;
    for (const chunk of held) this.#head.push(chunk);
    if (this.#sourceEnded) this.#head.end();
    this.#adjust();
  }

  /** Inserts or removes a tap. Data that the old tap held is passed on. */
  setTap(tap: Tap | null): void {
    if (this.#closed) return;
    const before = this.#tap;
    this.#tap = null;
    if (before !== null) {
      const next = before.at === 'source' ? this.#head : this.#exit;
      for (const chunk of before.stage.takeAll()) next.push(chunk);
      if (this.#sourceEnded) this.#head.end();
    }
    if (tap !== null) {
      const next = () => (tap.at === 'source' ? this.#head : this.#exit);
      const out = {
        push: (chunk: Buffer) => next().push(chunk),
        end: () => next().end(),
        drained: () => this.#adjust(),
      };
      this.#tap = { stage: tap.make(out), at: tap.at };
    }
    this.#adjust();
  }

  /** Goes on reading the source until so many bytes wait for the sink. */
  setReadAhead(bytes: number): void {
    this.#readAhead = bytes;
    this.#adjust();
  }

  /** Stops the flow's timers and listeners. Leaves the sockets open, because the `Connection` owns them. */
  close(): void {
    this.#closed = true;
    for (const stage of this.#stages) stage.takeAll();
    this.#stages = [];
    this.#tap?.stage.takeAll();
    this.#tap = null;
    this.#sink.off('drain', this.#onDrain);
    this.#source.off('data', this.push);
    this.#source.off('end', this.#onSourceEnd);
  }

  get #first(): Pick<Stage, 'push' | 'end'> {
    return this.#tap?.at === 'source' ? this.#tap.stage : this.#head;
  }

  get #last(): Pick<Stage, 'push' | 'end'> {
    return this.#tap?.at === 'sink' ? this.#tap.stage : this.#exit;
  }

  /**
   * Feeds bytes of the source into the flow. The `Connection` also calls it, for bytes that it read before the flow
   * existed.
   */
  readonly push = (chunk: Buffer): void => {
    this.#input.push(chunk);
    if (!this.#closed && this.#isFull()) this.#source.pause();
  };

  readonly #onSourceEnd = (): void => {
    this.#sourceEnded = true;
    this.#input.end();
  };

  readonly #onDrain = (): void => {
    this.#sinkFull = false;
    this.#adjust();
  };

  readonly #output: Pick<Sink, 'push' | 'end'> = {
    push: (chunk) => this.#last.push(chunk),
    end: () => this.#last.end(),
  };

  readonly #socket: Pick<Sink, 'push' | 'end'> = {
    push: (chunk) => {
      if (this.#closed || this.#sinkEnded) return;
      this.#onBytes(chunk.length);
      if (!this.#sink.write(chunk)) this.#sinkFull = true;
    },
    end: () => {
      if (this.#closed || this.#sinkEnded) return;
      this.#sinkEnded = true;
      this.#sink.end();
      this.#onEnd();
    },
  };

  #isFull(): boolean {
    if ((this.#sinkFull && this.#sink.writableLength >= this.#readAhead) || this.#tap?.stage.full) return true;
    for (const stage of this.#stages) if (stage.full) return true;
    return false;
  }

  #adjust(): void {
    if (this.#closed) return;
    if (this.#isFull()) this.#source.pause();
    else if (this.#source.isPaused()) this.#source.resume();
  }
}

function bind(next: Pick<Stage, 'push' | 'end'>): Pick<Sink, 'push' | 'end'> {
  return { push: (chunk) => next.push(chunk), end: () => next.end() };
}
