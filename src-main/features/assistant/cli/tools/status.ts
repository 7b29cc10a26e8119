import { z } from 'zod';
import { valueOf, waitFor, type Lab } from '#cli/lab.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { parseAsset } from '#features/diagnosis/cli/parse-asset.ts';
import { DATA_NOTICE } from '../../model/answer.ts';
import { plainValues, withoutUnset } from '../../model/plain-config.ts';
import { badInput, tool } from '../tool.ts';

export const status = tool({
  name: 'status',
  title: 'State of the cluster',
  description:
    'The cluster now: the URL for programs, the server version, each node, the meta leader, the active faults with their ids, and the project. Begin here.',
  input: z.strictObject({}),
  does: 'reads',
  async run(_, call) {
    const lab = await call.lab();
    const { cli, isReadOnly } = call.session;
    const [{ servers, login }, cluster] = await Promise.all([
      lab.host.call('site.help', null),
      cli.context === null ? labState(lab) : otherServers(lab),
    ]);
    const needsLogin =
      login.hasToken || [login.user, login.creds, login.nkey, login.cert].some((item) => item !== null);
    return {
      cluster: cli.context ?? 'the lab',
      url: servers.join(',').replaceAll(/\/\/[^/@,]*@/g, '//'),
      ...cluster,
      login: needsLogin ? 'Programs must log in. `jetlab connect` shows the user how.' : undefined,
      project: cli.project ?? undefined,
      readOnly: isReadOnly || undefined,
    };
  },
});

async function labState(lab: Lab) {
  const [{ phase, failure, program, nodes, meta }, faults] = await Promise.all([
    valueOf(lab, 'lab.snapshot', null),
    valueOf(lab, 'fault.injections', null),
  ]);
  return {
    phase,
    failure: failure?.message,
    version: program?.version ?? null,
    metaLeader: meta.leader,
    help: phase === 'off' ? 'The user has stopped the servers, and can start them in the window of Jetlab.' : undefined,
    nodes: nodes.map(({ name, state }) => ({ name, state: state.at, since: state.since })),
    faults: faults.flatMap(({ id, title, by, startedAt, endedAt }) =>
      endedAt === null ? { id, title, by, startedAt } : [],
    ),
  };
}

async function otherServers(lab: Lab) {
  const wait = { what: 'The answer of the servers', withinMs: 15_000 };
  const reported = await waitFor(lab, 'site.servers', null, (value) => value !== null, wait);
  return { servers: reported?.servers, partOnly: reported?.problem?.message };
}

export const show = tool({
  name: 'show',
  title: 'Show a stream or consumer',
  description:
    'Configuration, figures, leader and replicas of one stream, consumer or bucket. Limits that are not set and switches that are off are left out.',
  input: z.strictObject({ name: z.string().describe('STREAM, STREAM/CONSUMER, kv/BUCKET or object/BUCKET') }),
  does: 'reads',
  async run({ name }, call) {
    const { host } = await call.lab();
    const asset = parseAsset(name);
    if (asset.kind === 'consumer') {
      const { config, created, figures, cluster } = await host.call('consumer.get', {
        stream: asset.stream,
        name: asset.consumer,
      });
      return {
        notice: DATA_NOTICE,
        config: plainValues(withoutUnset(config), consumerFields),
        created,
        figures,
        cluster,
      };
    }
    if (asset.kind !== 'stream') throw badInput('show', 'for a node, call status or why');
    const { config, revision: _, ...rest } = await host.call('stream.get', { name: asset.stream });
    return { notice: DATA_NOTICE, config: plainValues(withoutUnset(config), streamFields), ...withoutUnset(rest) };
  },
});
