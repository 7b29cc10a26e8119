import { randomInt } from 'node:crypto';
import { networkInterfaces } from 'node:os';
import type { Host } from '#features/contracts.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { nextCaption, type Caption } from '#features/timeline/model/caption.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { ClassPage } from '../../contract/class-page.ts';
import { classroom } from '../../contract/classroom.ts';
import { teachingError } from '../../model/errors.ts';
import type { ClassAddress, Classroom, Guess } from '../../model/lecture/classroom.ts';
import { tally } from '../../model/lecture/tally.ts';
import { valueNow } from '../lesson/require-free.ts';
import { ClassApi } from './class-api.ts';

/** Starts the HTTP server for the learners' page on an address of this computer. */
export type ServeClass = (options: { address: string; code: string; api: ClassApi }) => Promise<ClassDoor>;

interface ClassDoor {
  port: number;
  close(): Promise<void>;
}

const NOTIFY_MS = 250;
const MAX_EVENTS = 200;
/** The characters of a join code. Letters and digits that look alike are left out. */
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789';

/**
 * Shares a web page on the network, on which learners follow the open lecture and guess the answers to its questions.
 * The page is shared only when the presenter asks for it.
 */
export class ClassService implements AsyncDisposable {
  readonly served: Served<typeof classroom>;
  readonly #host: () => Host;
  readonly #serve: ServeClass;
  readonly #classroom = new Cell<Classroom | null>(null);
  #ends: AsyncDisposableStack | null = null;
  #last: Promise<void> = Promise.resolve();

  constructor(options: { host: () => Host; serve: ServeClass }) {
    this.#host = options.host;
    this.#serve = options.serve;
    this.served = serve(classroom, {
      'class.room': () => this.#classroom,
      'class.addresses': addresses,
      'class.open': ({ address }) => this.#inTurn(() => this.#open(address)),
      'class.showCode': ({ isShown }) => this.#showCode(isShown),
      'class.close': () => this.#inTurn(() => this.#close()),
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#inTurn(() => this.#close());
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#last.then(work);
    this.#last = done.catch(() => undefined);
    return done;
  }

  async #open(address: string): Promise<void> {
    const host = this.#host();
    if (valueNow(host, 'lecture.run') === null) throw teachingError('lecture-not-open', {});
    if (!addresses().some((item) => item.address === address))
      throw teachingError('class-address-unknown', { address });
    await this.#close();
    const ends = new AsyncDisposableStack();
    try {
      const events: TimelineEvent[] = [];
      let caption: Caption | null = null;
      const lecture = () => valueNow(host, 'lecture.run');
      const api = new ClassApi({
        lecture,
        page: ({ guess }) => {
          caption = nextCaption(caption, events, Date.now(), lecture()?.scene.group ?? null);
          return pageOf(host, api, { guess, caption: caption?.text ?? null });
        },
      });
      const code = Array.from({ length: 5 }, () => LETTERS[randomInt(LETTERS.length)]).join('');
      const { port, close } = await this.#serve({ address, code, api });
      ends.defer(close);
      ends.defer(
        host.follow('timeline.live', null, ({ items }) => {
          events.push(...items);
          events.splice(0, events.length - MAX_EVENTS);
        }),
      );
      const notify = (): void => {
        const { value } = this.#classroom;
        if (value) this.#classroom.set({ ...value, learners: api.present, guesses: api.guesses }, 'measure');
      };
      const timer = setInterval(notify, NOTIFY_MS);
      ends.defer(() => clearInterval(timer));
      const url = `http://${address}:${port}`;
      this.#classroom.set({ url, code, showsCode: true, learners: 0, guesses: [] });
      let round: number | null = null;
      ends.defer(
        host.watch('lecture.run', null, (run) => {
          if (run === null || run.at === 'restoring' || run.at === 'over') void this.#inTurn(() => this.#close());
          // Hide the join code as soon as the presenter presses the clicker again.
          const beat = run && run.scene.round * 10 + run.beats.indexOf(run.beat);
          if (round !== null && beat !== round) this.#showCode(false);
          round = beat;
        }),
      );
      this.#ends = ends;
    } catch (error) {
      await ends.disposeAsync();
      this.#classroom.set(null);
      throw error;
    }
  }

  async #close(): Promise<void> {
    const ends = this.#ends;
    this.#ends = null;
    this.#classroom.set(null);
    await ends?.disposeAsync();
  }

  #showCode(showsCode: boolean): void {
    const { value } = this.#classroom;
    if (value && value.showsCode !== showsCode) this.#classroom.set({ ...value, showsCode });
  }
}

/** This computer's IPv4 addresses, with loopback last. */
function addresses(): ClassAddress[] {
  return Object.entries(networkInterfaces())
    .flatMap(([network, all = []]) =>
      all.flatMap(({ family, address, internal }) =>
        family === 'IPv4' ? { address, network, isLoopback: internal && address.startsWith('127.') } : [],
      ),
    )
    .toSorted((a, b) => Number(a.isLoopback) - Number(b.isLoopback));
}

/**
 * Builds a learner's page from the audience's view. It has no speaker notes, and shows the guesses of others only
 * together with the answer.
 */
function pageOf(
  host: Host,
  api: ClassApi,
  { guess, caption }: { guess: Guess | null; caption: string | null },
): ClassPage | null {
  const run = valueNow(host, 'lecture.run');
  if (run === null) return null;
  const { view } = valueNow(host, 'presenter.view');
  const { scene } = run;
  const group = valueNow(host, 'raft.groups').find(({ id }) => id === scene.group);
  const isAnswered = scene.answer !== null || scene.right !== null;
  const row = ({ label, value }: (typeof scene.figures)[number]) => ({ label, value: value.text });
  return {
    lecture: run.title,
    scene: run.scenes[run.index]?.title ?? '',
    shows: view?.blank ? 'blank' : view?.moment.at === 'past' ? 'replay' : 'lab',
    text: scene.text,
    nodes: valueNow(host, 'lab.snapshot').nodes.map(({ name, state: { at } }) => ({
      name,
      state: at === 'ready' ? 'up' : at === 'paused' ? at : at === 'stopped' || at === 'crashed' ? 'down' : 'starting',
      leads: group?.leader === name,
    })),
    caption,
    figures: scene.figures.map(row),
    question: scene.question && {
      round: scene.round,
      ask: scene.question.question,
      asks: scene.question.asks,
      isOpen: scene.question.isOpen,
      mine: guess,
      guesses: api.guesses.length,
    },
    answer: isAnswered
      ? {
          text: scene.answer?.text ?? [],
          rows: scene.answer?.rows.map(row) ?? [],
          tally: scene.question ? tally(scene.question.asks, api.guesses, scene.right) : [],
        }
      : null,
  };
}
