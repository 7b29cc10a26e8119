import { Emitter } from '#basics/emitter.ts';
import type { OutputOf } from '#features/contracts.ts';
import { FrameCursor } from '#features/recording/model/frames.ts';
import type { HostClient, PastSource } from '#renderer/host/index.ts';
import { useMoment } from './moment.ts';
import { useReplay } from './replay.ts';

/**
 * One part of a recording that this window has loaded into memory. Recordings are loaded in parts, each covering a time
 * range.
 */
interface Held {
  of: string;
  from: number;
  until: number;
  isOpen: boolean;
  /** Whether the recording ends or is interrupted after this part, as far as is known. */
  isLast: boolean;
  cursor: FrameCursor;
}

/** How many parts of a recording stay in memory, so that moving back and forth needs no new request. */
const MAX_HELD = 8;
/**
 * How long the previous values stay on screen while another part of the recording is loading. After this time, no
 * values are shown.
 */
const TIMEOUT_MS = 400;
const LOG_LINES = 2_000;
/** How far ahead playback loads the next part, in milliseconds of real time. */
const AHEAD_MS = 4_000;

/**
 * Provides all screens with the recorded values at the playback time. It reads them from the part of the recording that
 * contains the moment, and requests that part if it is not in memory. During playback it loads the next part in
 * advance.
 */
class ReplaySource implements PastSource {
  readonly #host: HostClient;
  readonly #listeners = new Emitter();
  #held: Held[] = [];
  /**
   * The part of the recording that contains the playback position. `none` if nothing was recorded at that time, and
   * `null` while that is not known yet.
   */
  #shown: Held | 'none' | null = null;
  #isAsking = false;
  #loadTimeout: ReturnType<typeof setTimeout> | undefined;

  constructor(host: HostClient) {
    this.#host = host;
    useMoment.subscribe(() => this.#moved());
    useReplay.subscribe((state, before) => {
      if (state.opened !== before.opened) this.#forget();
    });
  }

  /**
   * Whether the screens show a past moment. After the user selects one, this stays false until the host has said
   * whether that moment was recorded.
   */
  isShown = (): boolean => useMoment.getState().moment.at === 'past' && this.#shown !== null;

  /** Whether anything was recorded at the playback position. */
  isRecorded = (): boolean => this.#shown !== null && this.#shown !== 'none';

  subscribe = (listener: () => void): (() => void) => {
    return this.#listeners.on(listener);
  };

  isForeign(): boolean {
    return useReplay.getState().opened !== null;
  }

  read(topic: string): unknown {
    const { moment } = useMoment.getState();
    const shown = this.#shown;
    if (moment.at === 'live' || shown === null || shown === 'none') return undefined;
    try {
      return shown.cursor.at(moment.time).get(topic);
    } catch {
      // If this part of the recording cannot be read, the topic has no value.
      return undefined;
    }
  }

  async log(nodes: readonly string[]) {
    const { moment } = useMoment.getState();
    if (moment.at === 'live') return { items: [], dropped: 0 };
    const { lines, dropped } = await this.#host.call('recording.log', {
      recording: openedId(),
      until: moment.time,
      nodes: [...nodes],
      limit: LOG_LINES,
    });
    return { items: lines, dropped };
  }

  #moved(): void {
    const { moment } = useMoment.getState();
    if (moment.at === 'live') {
      clearTimeout(this.#loadTimeout);
      this.#loadTimeout = undefined;
      this.#shown = null;
      return this.#notify();
    }
    const held = this.#find(moment.time);
    if (held) this.#show(held);
    else this.#loadTimeout ??= setTimeout(() => this.#show('none'), TIMEOUT_MS);
    if (!held) void this.#ask(moment.time);
    else if (this.#isSoonAtEndOf(held, moment.time)) void this.#askAfter(held);
    return this.#notify();
  }

  /** Whether playback will soon reach the end of this part, so that the next part should be requested. */
  #isSoonAtEndOf(held: Held, time: number): boolean {
    const { isPlaying, speed } = useReplay.getState();
    return isPlaying && !held.isOpen && !held.isLast && time + AHEAD_MS * speed > held.until;
  }

  async #askAfter(held: Held): Promise<void> {
    const time = held.until + 1;
    if (this.#isAsking || this.#find(time)) return;
    const chunk = await this.#chunkAt(time);
    if (chunk) this.#hold(chunk);
    else held.isLast = true;
  }

  async #ask(time: number): Promise<void> {
    if (this.#isAsking) return;
    const of = openedId();
    const chunk = await this.#chunkAt(time);
    if (chunk && of === openedId()) this.#hold(chunk);
    const { moment } = useMoment.getState();
    if (moment.at === 'live') return;
    const isAnswered = of === openedId() && moment.time === time;
    if (isAnswered && !this.#find(time)) {
      this.#show('none');
      this.#notify();
    } else this.#moved();
  }

  async #chunkAt(time: number) {
    this.#isAsking = true;
    try {
      return await this.#host.call('recording.chunk', { recording: openedId(), time });
    } catch {
      // A part that cannot be read is shown as not recorded.
      return null;
    } finally {
      this.#isAsking = false;
    }
  }

  #hold(chunk: NonNullable<OutputOf<'recording.chunk'>>): void {
    const { recording: of, from, until, open: isOpen, frames } = chunk;
    this.#held = [
      { of, from, until, isOpen, isLast: false, cursor: new FrameCursor(frames) },
      ...this.#held.filter((held) => held.of !== of || held.from !== from),
    ].slice(0, MAX_HELD);
  }

  #find(time: number): Held | undefined {
    // If the time is on the boundary of two parts of the recording, use the later part.
    return this.#held
      .filter((held) => held.from <= time && time <= held.until)
      .reduce<Held | undefined>((latest, held) => (!latest || held.from > latest.from ? held : latest), undefined);
  }

  #show(shown: Held | 'none'): void {
    clearTimeout(this.#loadTimeout);
    this.#loadTimeout = undefined;
    this.#shown = shown;
    if (shown === 'none') this.#notify();
  }

  #forget(): void {
    this.#held = [];
    this.#shown = null;
  }

  #notify(): void {
    this.#listeners.emit();
  }
}

const sources = new WeakMap<HostClient, ReplaySource>();

/** Returns the `ReplaySource` of a host client. It is created at the first call, and then reused. */
export function replaySourceOf(host: HostClient): ReplaySource {
  const source = sources.get(host) ?? new ReplaySource(host);
  sources.set(host, source);
  return source;
}

function openedId(): string | null {
  return useReplay.getState().opened?.id ?? null;
}
