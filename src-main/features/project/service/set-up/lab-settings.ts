import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { DEFAULT_SIZE, formatShape, isChanged } from '#broker/cluster/lab/model/lab-shape.ts';
import { DEFAULT_VERSIONS } from '#broker/cluster/server/model/server-version.ts';
import { describeResized } from '#features/lab-state/model/resized.ts';
import { readText } from '../read-file.ts';
import type { SetUpContext } from './context.ts';
import { projectStreams } from './project-streams.ts';
import { restartLoss } from './restart-loss.ts';
import { plainChange } from './set-up-run.ts';

/** Resizes the lab to the nodes and sites that the project asks for. The earlier lab is kept as a saved state. */
export async function setUpShape(context: SetUpContext): Promise<void> {
  const { host, project, run, settings } = context;
  const [size, { shape }] = [project.lab.shape ?? project.lab.nodes ?? DEFAULT_SIZE, settings()];
  // Compare with the lab's original shape, so that nodes which the user has since added or replaced are kept.
  if (isDeepStrictEqual(size, isChanged(shape) ? shape.founded : shape)) return;
  const field = project.lab.shape ? 'shape' : 'nodes';
  const fields = [{ field, from: formatShape(shape), to: formatShape(size) }];
  const { question, acceptsLoss } = await restartLoss(context, 'move');
  const change = plainChange(
    { kind: 'setting', name: field, does: 'update', ...project.sourceOf('lab', field) },
    { fields, question },
  );
  const resize = () => host.call('lab.resize', { size, keepReplicas: streamsWithReplicas(context), acceptsLoss });
  await run.offer(change, async () => run.remark(...describeResized(await resize())));
}

/**
 * Returns the streams whose replica count the project's files decide. A resize must not raise their count, because
 * the set-up would then lower it again. That triggers a bug in nats-server 2.15.1: a stream that was restored and then
 * scaled down stalls at its next scale-up.
 */
function streamsWithReplicas(context: SetUpContext): string[] {
  return projectStreams(context).flatMap(({ stream, setsReplicas }) => (setsReplicas ? stream : []));
}

/**
 * Switches the nodes to the project's version of nats-server. If the project has never named a version, the user's
 * choice is kept.
 */
export async function setUpServer(context: SetUpContext): Promise<void> {
  const { host, project, run, settings, record } = context;
  const { server } = project.lab;
  if (server !== undefined) record.setItem('server', true);
  if (!record.items.includes('server')) return;
  const [from, to] = [settings().server, server ?? DEFAULT_VERSIONS.all];
  if (from !== to) {
    const { question, acceptsLoss } = await restartLoss(context, 'in-turn', to);
    const change = plainChange(
      { kind: 'setting', name: 'server', does: 'update', ...project.sourceOf('lab', 'server') },
      { fields: [{ field: 'server', from, to }], question },
    );
    const use = async () => {
      await host.call('lab.useVersion', { version: to, node: null, acceptsLoss });
    };
    if (!(await run.offer(change, use))) return;
  }
  record.setItem('server', server !== undefined);
}

/**
 * Applies the project's configuration lines to the servers. If the project has never had any, the user's lines are
 * kept.
 */
export async function setUpConfig(context: SetUpContext): Promise<void> {
  const { host, project, run, settings, streams, record, access } = context;
  const { config: name } = project.lab;
  if (name !== undefined) record.setItem('config', true);
  if (!record.items.includes('config')) return;
  if (name !== undefined && !access.mayReadFile(join(project.folder, name), [])) return;
  const source = name === undefined ? project.sourceOf('lab') : { file: name, line: null };
  await run.attempt(source, async () => {
    const [present, text] = [settings().config, name === undefined ? '' : readText(join(project.folder, name))];
    const fields = changedLines(present, text);
    if (fields.length > 0) {
      if (!access.mayConfigureServers(source.file)) return;
      // A `create` change is made even without the set-up's `apply` option. Use it if the lab has no streams and no
      // custom configuration yet: new lines can restart the nodes, but that disturbs nothing in such a lab.
      const does = streams.size === 0 && present.trim() === '' ? 'create' : 'update';
      const { question, acceptsLoss } = await restartLoss(context, 'in-turn');
      const write = async (): Promise<string> => {
        const { exposed } = await host.call('lab.writeOwnConfig', { text, acceptsLoss });
        if (exposed !== null) run.remark(exposed);
        return 'the server settings';
      };
      if (
        !(await run.offer(
          plainChange({ kind: 'setting', name: 'config', does, ...source }, { fields, question }),
          write,
        ))
      )
        return;
    }
    record.setItem('config', name !== undefined);
  });
}

/**
 * Compares two server configurations, ignoring comments. Returns one field change with the removed lines as `from` and
 * the added ones as `to`, or none if they are equal. A line that may hold a secret is cut to its first word.
 */
function changedLines(before: string, after: string): { field: string; from: string; to: string }[] {
  const linesOf = (text: string): string[] =>
    text.split('\n').flatMap((line) => (/^\s*(?:#|\/\/|$)/.test(line) ? [] : [line.trim()]));
  const [old, next] = [linesOf(before), linesOf(after)];
  if (isDeepStrictEqual(old, next)) return [];
  const shown = (own: string[], other: string[]): string =>
    own
      .filter((line) => !other.includes(line))
      .map((line) => (SECRET_LINE.test(line) ? `${/^\W*\w*/.exec(line)?.[0]} •••` : line))
      .join('  ') || 'none';
  return [{ field: 'lines', from: shown(old, next), to: shown(next, old) }];
}

const SECRET_LINE = /pass|token|secret|seed|key|:\/\/[^/\s]*@/i;
