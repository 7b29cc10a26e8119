import { requireLimits, setLimits, writeLimit } from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits, Limits } from '#broker/cluster/limits/model/limits.ts';
import { changedLimits, restartsFor, tightenedLimits } from '#features/limits/model/change.ts';
import { valueOfOther } from '../call-other.ts';
import type { SetUpContext } from './context.ts';
import { restartLoss } from './restart-loss.ts';
import { plainChange } from './set-up-run.ts';

/**
 * Sets the lab's limits to those of the project. If the project has never had any, the user's limits are kept.
 *
 * Higher limits are set at once, because a new stream may need them. If the lab now uses more than a new limit allows,
 * the lower limits are postponed. The returned function sets them: call it after the streams are set up.
 */
export async function setUpLimits(context: SetUpContext): Promise<() => Promise<void>> {
  const { host, project, run, streams, record } = context;
  const nothingLeft = async (): Promise<void> => {};
  const isDeclared = project.lab.limits !== undefined;
  if (isDeclared) record.setItem('limits', true);
  if (!record.items.includes('limits')) return nothingLeft;
  const { values: present, origins } = await valueOfOther<LabLimits>(host, 'limits.state', () => true);
  const wanted = requireLimits(project.lab.limits ?? {});
  const source = isDeclared ? project.sourceOf('lab', 'limits') : { file: project.sourceOf().file, line: null };
  const write = async (values: Limits, acceptsLoss = false): Promise<string[]> =>
    (await host.call('limits.write', { values, origin: { from: 'project' }, acceptsLoss })).remarks;

  const fields = changedLimits(present, wanted).map((field) => ({
    field,
    from: writeLimit(present, field),
    to: writeLimit(wanted, field),
  }));
  if (fields.length === 0) {
    const hasOtherOrigin = Object.values(origins).some(({ from }) => from !== 'project');
    if (hasOtherOrigin && run.mode !== 'preview')
      await run.attempt(source, async () => {
        await write(wanted);
      });
    record.setItem('limits', isDeclared);
    return nothingLeft;
  }
  // A `create` change is made even without the set-up's `apply` option. Use it if the lab has no streams and no limits
  // yet, because setting limits then disturbs nothing.
  const does = streams.size === 0 && setLimits(present).length === 0 ? 'create' : 'update';
  const { question, acceptsLoss } = await restartLoss(context, restartsFor(present, wanted) ? 'in-turn' : null);
  const change = plainChange({ kind: 'setting', name: 'limits', does, ...source }, { fields, question });
  if (!run.admits(change)) return nothingLeft;

  const finish = async (): Promise<void> => {
    run.remark(...(await write(wanted, acceptsLoss)));
    run.done(change, 'the limits');
    record.setItem('limits', isDeclared);
  };
  let interim: Limits | null = null;
  await run.attempt(source, async () => {
    if ((await host.call('limits.conflicts', { values: wanted })).length === 0) return finish();
    const postponed = setLimits(tightenedLimits(present, wanted)).map((name) => [name, present[name]]);
    const fitting: Limits = { ...wanted, ...Object.fromEntries(postponed) };
    await write(fitting, acceptsLoss);
    interim = fitting;
  });
  return async () => {
    if (interim === null || (await run.attempt(source, finish))) return;
    // Lowering the limits has failed. Report the limits that were already raised as done, and do not roll them back,
    // because the streams that were just set up may need them.
    const changed = changedLimits(present, interim);
    if (changed.length > 0) run.done({ ...change, fields: fields.filter(({ field }) => changed.includes(field)) });
  };
}
