import type { Access } from '#broker/cluster/access/model/access.ts';
import { stopsForLogins } from '#features/access/model/stops.ts';
import { idOf } from '#features/config/model/asset-change.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';
import { declaredItems, itemsOf, LOGIN_KINDS, type LoginItem } from '../../model/logins.ts';
import { titleOf, type ProjectChange } from '../../model/set-up.ts';
import { valueOfOther } from '../call-other.ts';
import type { SetUpContext } from './context.ts';
import { restartLoss } from './restart-loss.ts';
import { plainChange } from './set-up-run.ts';

const OPEN = { mode: 'open', encryption: 'none' } as const;

/**
 * Sets the login mode and the encryption to those of the project. If the project has never had a `logins` field, the
 * user's choice is kept.
 */
export async function setUpLoginMode(context: SetUpContext): Promise<void> {
  const { host, project, run, streams, record } = context;
  if (project.logins !== undefined) record.setItem('logins', true);
  if (!record.items.includes('logins')) return;
  const [access, { mode, encryption }] = [await accessOf(context), project.logins ?? OPEN];
  const wanted = { mode, encryption };
  const fields = (['mode', 'encryption'] as const)
    .map((field) => ({ field, from: access[field], to: wanted[field] }))
    .filter(({ from, to }) => from !== to);
  if (fields.length > 0) {
    // A `create` change is made even without the set-up's `apply` option. Use it only if the lab has no streams and no
    // logins yet. In any other lab, the new mode could let in clients that a login kept out.
    const isNew = streams.size === 0 && access.mode === OPEN.mode && access.encryption === OPEN.encryption;
    const known = {
      kind: 'setting',
      name: 'logins',
      does: isNew ? 'create' : 'update',
      ...project.sourceOf('logins'),
    } as const;
    const { question, acceptsLoss } = await restartLoss(context, stopsForLogins(access, wanted));
    const write = async (): Promise<string> => {
      await host.call('access.write', { ...access, ...wanted, acceptsLoss });
      return 'the login mode';
    };
    if (!(await run.offer(plainChange(known, { fields, question }), write))) return;
  }
  record.setItem('logins', project.logins !== undefined);
}

/**
 * Updates accounts, users and shares to match the project. Keeps passwords, and anything that the project has never
 * declared.
 */
export async function setUpUsers(context: SetUpContext): Promise<void> {
  const { host, project, run, record } = context;
  const declared = declaredItems(project.logins);
  // Remove in the reverse order of creation, so that an account is removed after its contents.
  const removed = LOGIN_KINDS.toReversed().flatMap((kind) =>
    record.items.filter((id) => id.startsWith(`${kind}:`) && !declared.some((item) => idOf(item) === id)),
  );
  if (declared.length + removed.length === 0) return;
  const present = new Map(itemsOf(await accessOf(context)).map((item) => [idOf(item), item]));
  const write = async (edit: (access: Access) => Access): Promise<void> => {
    await host.call('access.write', edit(await accessOf(context)));
  };

  for (const item of declared) {
    const { kind, name, path, putInto } = item;
    record.setItem(idOf(item), true);
    const before = present.get(idOf(item));
    const fields = before ? differences(before, item) : [];
    if (before && fields.length === 0) continue;
    const known = { kind, name, does: before ? 'update' : 'create', ...project.sourceOf('logins', ...path) } as const;
    await run.offer(plainChange(known, { fields }), () => write(putInto));
  }
  for (const id of removed) {
    const item = present.get(id);
    // Do not delete a user who has moved from jetlab.yaml into the design as a role.
    if (item !== undefined && !(item.kind === 'user' && `role:${item.name}` in record.design)) {
      const { kind, name, removeFrom } = item;
      const known = { kind, name, does: 'delete', file: project.sourceOf().file, line: null } as const;
      const change = plainChange(known, kind === 'account' ? accountLoss(await accessOf(context), item) : {});
      if (!(await run.offer(change, () => write(removeFrom)))) continue;
    }
    record.setItem(id, false);
  }
}

function differences(before: LoginItem, after: LoginItem): ProjectChange['fields'] {
  const shown = (value: unknown): string =>
    typeof value === 'string' ? value : value ? JSON.stringify(value) : 'none';
  return Object.entries(after.values)
    .filter(([field, value]) => !isSameValue(before.values[field] || null, value || null))
    .map(([field, value]) => ({ field, from: shown(before.values[field]), to: shown(value) }));
}

/**
 * Describes what is lost when an account is deleted. The deletion always needs confirmation: Jetlab lists only the
 * streams of the account LAB, so it cannot tell whether this account has streams.
 */
function accountLoss(access: Access, account: LoginItem): Pick<ProjectChange, 'loses' | 'question'> {
  const kept = new Set([account, ...itemsOf(account.removeFrom(access))].map(idOf));
  const others = itemsOf(access).filter((item) => !kept.has(idOf(item)));
  return {
    loses: [`the access to all streams of ${account.name}`, ...others.map(titleOf)],
    question: 'The account may have streams.',
  };
}

async function accessOf({ host }: SetUpContext): Promise<Access> {
  const { mode, encryption, accounts, shares } = await valueOfOther<Access>(host, 'access.state', () => true);
  return { mode, encryption, accounts, shares };
}
