import { setTimeout as delay } from 'node:timers/promises';
import { connect } from '@nats-io/transport-node';
import { clientOptions } from '#broker/cluster/login/index.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import type { DesignTraffic } from '#features/design/model/design.ts';
import { withFlows } from '#features/design/model/flow/with-flows.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import type { Target } from '#features/target/service/target.ts';
import type { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { sampling } from '../../contract/sampling.ts';
import { discover } from '../../model/discover.ts';
import { rolloutError } from '../../model/errors.ts';
import { SeenTree } from '../../model/traffic/seen-tree.ts';
import type { Applier } from '../apply/applier.ts';
import { addPrograms } from '../programs/add-programs.ts';
import { trafficOf } from './rates.ts';
import { isInternal, Sampler } from './sampler.ts';
import { SimulationRun } from './simulation.ts';
import { allStoredSubjects } from './stored-subjects.ts';

interface SamplingParts {
  reader: DesignReader;
  target: Target;
  applier: Applier;
  /** Returns the URLs to which applications connect. */
  clientUrls: () => string[];
}

/** Samples the traffic of the servers for a design, and publishes the traffic that a design plans. */
export function serveSampling({ reader, target, applier, clientUrls }: SamplingParts): Served<typeof sampling> {
  const simulation = new SimulationRun();
  const traffic = new Map<string, Cell<DesignTraffic>>();
  target.beforeStop(() => simulation.stop());

  async function discoverDesign(input: InputOf<'design.discover'>): Promise<OutputOf<'design.discover'>> {
    const live = await applier.live();
    const { run } = target;
    const tree = new SeenTree();
    const subjects = new Set((await allStoredSubjects(run, live)).filter((subject) => !isInternal(subject)));
    for (const subject of subjects) tree.add(subject, { messages: 0 });
    let [messages, seconds] = [0, 1];
    if (input.seconds > 0) {
      const sampler = new Sampler({
        connection: run.account.pick('the traffic'),
        take({ subject, data }) {
          messages += 1;
          subjects.add(subject);
          tree.add(subject, { bytes: data.length });
        },
      });
      await delay(input.seconds * 1_000, undefined, { signal: run.over.signal }).finally(() => sampler.close());
      seconds = sampler.listenedMs / 1_000;
    }
    const { design: found, inferences } = discover(live, { tree, seconds }, input.name ?? 'discovered', {
      withBuckets: input.withBuckets ?? false,
    });
    return {
      text: printDesign(await addPrograms(found, { target, applier })),
      inferences,
      seen: { subjects: subjects.size, messages },
    };
  }

  function ratesOf(id: string): Cell<DesignTraffic> {
    let cell = traffic.get(id);
    if (cell === undefined) {
      reader.files.read(id);
      cell = trafficOf(target, reader, id);
      traffic.set(id, cell);
    }
    return cell;
  }

  async function simulate(input: InputOf<'design.simulate'>): Promise<null> {
    const planned = withFlows(await reader.read(input.design));
    if (simulation.isRunning) throw rolloutError('simulation-running', {});
    if (!planned.subjects.some((subject) => (subject.rate ?? 0) > 0))
      throw rolloutError('design-idle', { id: planned.name });
    // Read `target.run` before calling `clientUrls()`: if the lab is stopped, the getter `run` throws the error that
    // the user should see.
    const { over, logins } = target.run;
    const servers = clientUrls();
    const connection = await connect({
      ...clientOptions(logins.account, servers),
      servers,
      name: 'jetlab-simulation',
      maxReconnectAttempts: -1,
    });
    over.signal.addEventListener('abort', () => void simulation.stop(), { once: true });
    const { subjects, factor = 1, seconds = 300 } = input;
    simulation.start(connection, planned, { subjects, factor, seconds });
    return null;
  }

  return serve(sampling, {
    'design.discover': discoverDesign,
    'design.traffic': ({ id }) => ratesOf(id),
    'design.simulate': simulate,
    'design.simulation': () => simulation.status,
    'design.stopSimulation': () => simulation.stop(),
  });
}
