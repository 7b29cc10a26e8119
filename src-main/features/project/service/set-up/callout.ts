import { Access } from '#broker/cluster/access/model/access.ts';
import { formatCallout } from '#broker/cluster/access/model/callout.ts';
import { valueOfOther } from '../call-other.ts';
import type { SetUpContext } from './context.ts';
import { restartLoss } from './restart-loss.ts';
import { plainChange } from './set-up-run.ts';

/**
 * Sets the lab's auth callout to that of the project. If the project has never named one, the user's choice is kept.
 */
export async function setUpCallout(context: SetUpContext): Promise<void> {
  const { host, project, run, streams, record } = context;
  const { callout: declared } = project.lab;
  if (declared !== undefined) record.setItem('callout', true);
  if (!record.items.includes('callout')) return;
  const access = Access.parse(await valueOfOther(host, 'access.state', () => true));
  const callout = declared === true ? {} : declared || null;
  const [from, to] = [formatCallout(access.callout), formatCallout(callout)];
  if (from !== to) {
    // A `create` change is made even without the set-up's `apply` option. Use it only if the lab has no streams and no
    // callout yet, because in any other lab a callout service could let new clients in.
    const does = streams.size === 0 && !access.callout ? 'create' : 'update';
    const { question, acceptsLoss } = await restartLoss(context, 'all');
    const change = plainChange(
      { kind: 'setting', name: 'callout', does, ...project.sourceOf('lab', 'callout') },
      { fields: [{ field: 'callout', from, to }], question },
    );
    const write = async (): Promise<string> => {
      await host.call('access.write', { ...access, callout, acceptsLoss });
      return 'the auth callout';
    };
    if (!(await run.offer(change, write))) return;
  }
  record.setItem('callout', declared !== undefined);
}
