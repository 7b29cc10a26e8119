import { connect } from '@nats-io/transport-node';
import { clientOptions } from '#broker/login/index.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Caller, type Served } from '#platform/rpc/serve.ts';
import { watchFolder } from '#platform/workspace/files/watch-folder.ts';
import { design } from '../contract/design.ts';
import { compareWithLive } from '../model/cluster/compare.ts';
import { mappedAway } from '../model/cluster/mapped-away.ts';
import { type DesignFile, type DesignTraffic } from '../model/design.ts';
import { discover } from '../model/discover.ts';
import { environmentOn, inEnvironment } from '../model/environment.ts';
import { designError } from '../model/errors.ts';
import { afterTargets } from '../model/rename/phases.ts';
import { printDesign } from '../model/text/print.ts';
import type { Applier } from './applier.ts';
import { withoutRequests } from './apply-design.ts';
import { askServer } from './ask-server.ts';
import { assetsOf } from './assets-of.ts';
import { Completions } from './completions.ts';
import type { DesignReader } from './design-reader.ts';
import { drawDesign, drawingOf } from './draw-design.ts';
import type { KeptRenames } from './rename/kept-renames.ts';
import { sampleTraffic } from './sample-traffic.ts';
import { SimulationRun } from './simulation.ts';
import { trafficOf } from './traffic-source.ts';

export interface DesignServiceOptions {
  /** The workspace folder for designs. */
  dir: string;
  reader: DesignReader;
  target: Target;
  applier: Applier;
  renames: KeptRenames;
  isLab: boolean;
  /** Returns the URLs to which applications connect. */
  clientUrls(): string[];
}

/** Manages the design files. Also compares designs with the cluster, and applies them. */
export class DesignService {
  readonly served: Served<typeof design>;
  readonly #options: DesignServiceOptions;
  readonly #reader: DesignReader;
  readonly #completions: Completions;
  readonly #simulation = new SimulationRun();
  readonly #traffic = new Map<string, Cell<DesignTraffic>>();

  constructor(options: DesignServiceOptions) {
    this.#options = options;
    this.#reader = options.reader;
    this.#completions = new Completions(options.reader);
    options.target.beforeStop(() => this.#simulation.stop());
    this.served = this.#serve();
  }

  #serve(): Served<typeof design> {
    const { files } = this.#reader;
    let unwatch = (): void => undefined;
    const list: Cell<DesignFile[]> = new Cell(files.list(), {
      // Watch the files while the topic has subscribers, because other programs can edit them.
      onWatched: (isWatched) => {
        unwatch();
        if (!isWatched) return;
        unwatch = watchFolder(this.#options.dir, () => list.set(files.list()));
        list.set(files.list());
      },
    });
    const then = <T>(value: T): T => {
      if (list.isWatched) list.set(files.list());
      return value;
    };
    return serve(design, {
      'design.files': () => list,
      'design.read': ({ id }) => files.read(id),
      'design.save': ({ id, base, edit, more }) => then(files.save(id, base, edit, more)),
      'design.rename': ({ id, to }) => {
        files.rename(id, to);
        return then(null);
      },
      'design.remove': ({ id }) => then(files.remove(id)),
      'design.draw': ({ id, gestures }) => then(drawDesign(files, id, gestures)),
      'design.drawing': async ({ id }) => drawingOf(await this.#reader.read({ id })),
      'design.compare': (input) => this.#compare(input),
      'design.apply': (input, { actor }) => this.#apply(input, actor),
      'design.discover': (input) => this.#discover(input),
      'design.traffic': ({ id }) => this.#trafficOf(id),
      'design.assets': async ({ id }) => assetsOf(await this.#reader.read({ id })),
      'design.complete': async ({ typed }) => ({ subjects: await this.#completions.of(typed) }),
      'design.ask': ({ subject }) => askServer(this.#options.target, subject, this.#options.applier.extras.mappings),
      'design.simulate': (input) => this.#simulate(input),
      'design.simulation': () => this.#simulation.status,
      'design.stopSimulation': () => this.#simulation.stop(),
    });
  }

  /** Plans the steps that make the cluster match the design. Plans no step that would undo a subject rename. */
  async #plan(input: InputOf<'design.compare'>) {
    const whole = await this.#reader.read(input.design, 'apply');
    const { applier, renames, isLab } = this.#options;
    const { environment = isLab ? environmentOn(whole, null) : null } = input;
    const planned = inEnvironment(whole, environment);
    const live = await applier.live();
    const followed = renames.follow(planned, live);
    const remove = new Set(input.remove);
    const steps = await applier.stepsTo([{ design: followed.design, remove }], followed.live);
    return {
      name: environment === null ? planned.name : `${planned.name} for ${environment}`,
      live,
      followed,
      remove,
      steps,
    };
  }

  async #compare(input: InputOf<'design.compare'>): Promise<OutputOf<'design.compare'>> {
    const { followed, remove, steps } = await this.#plan(input);
    const { design: planned, live, renames } = followed;
    const after = afterTargets(live, [{ design: planned, remove }]);
    return {
      differences: compareWithLive(planned, live),
      steps: steps.map(withoutRequests),
      renames,
      mappedAway: mappedAway(after.streams, after.mappings),
    };
  }

  #apply(input: InputOf<'design.apply'>, by: Caller['actor']): Promise<OutputOf<'design.apply'>> {
    const { applier } = this.#options;
    return applier.inTurn(async () => {
      const { name, live, steps } = await this.#plan(input);
      const text = 'id' in input.design ? this.#reader.files.read(input.design.id).text : input.design.text;
      return applier.apply(steps, live, { by, title: `Design ${name}`, text });
    });
  }

  async #discover(input: InputOf<'design.discover'>): Promise<OutputOf<'design.discover'>> {
    const live = await this.#options.applier.live();
    const { seen, messages } = await sampleTraffic(this.#options.target.run, live, input.seconds);
    const { design: found, inferences } = discover(live, seen, input.name ?? 'discovered', {
      withBuckets: input.withBuckets ?? false,
    });
    return { text: printDesign(found), inferences, seen: { subjects: seen.length, messages } };
  }

  #trafficOf(id: string): Cell<DesignTraffic> {
    let cell = this.#traffic.get(id);
    if (cell === undefined) {
      this.#reader.files.read(id);
      cell = trafficOf(this.#options.target, this.#reader, id);
      this.#traffic.set(id, cell);
    }
    return cell;
  }

  async #simulate(input: InputOf<'design.simulate'>): Promise<null> {
    const planned = await this.#reader.read(input.design);
    if (this.#simulation.isRunning) throw designError('simulation-running', {});
    if (!planned.subjects.some((subject) => (subject.rate ?? 0) > 0))
      throw designError('design-idle', { id: planned.name });
    // Read `target.run` before calling `clientUrls()`: if the lab is stopped, the getter `run` throws the error that
    // the user should see.
    const { over, logins } = this.#options.target.run;
    const servers = this.#options.clientUrls();
    const connection = await connect({
      ...clientOptions(logins.account, servers),
      servers,
      name: 'jetlab-simulation',
      maxReconnectAttempts: -1,
    });
    over.signal.addEventListener('abort', () => void this.#simulation.stop(), { once: true });
    const { subjects, factor = 1, seconds = 300 } = input;
    this.#simulation.start(connection, planned, { subjects, factor, seconds });
    return null;
  }
}
