import type { Connection } from '#basics/nats/connection.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import type { Diagnosis } from '../model/diagnosis.ts';

/** Formats the output of `jetlab connection list`. */
export function connectionLines(list: readonly Connection[], style: Style): string[] {
  if (list.length === 0)
    return ['There are no connections. Make one in the window, or with `nats context add NAME --server URL`.'];
  return table(
    [{ title: 'CONNECTION' }, { title: 'SERVERS' }, { title: 'LOGIN' }, { title: '' }],
    list.map((connection) => {
      const { id, label, urls, login, isSelected, description, unlocked, problem } = connection;
      const facts = [
        unlocked && formatPermission(connection),
        id.startsWith('own/') && 'made in Jetlab',
        isSelected && 'selected',
        description,
      ];
      const last = problem === null ? facts.filter(Boolean).join(', ') : style.bad(problem);
      return [style.strong(label), urls.join(', '), login, last];
    }),
  );
}

export function formatPermission({ unlocked }: Connection): string {
  if (unlocked === undefined) return 'read-only';
  if (unlocked.until === null) return 'changes are allowed';
  return `changes are allowed until ${new Date(unlocked.until).toLocaleString('sv').slice(0, 16)}`;
}

/**
 * Formats the output of `jetlab connection test`: for each server, the steps that succeeded and its problem. If no
 * server works, the first server's problem is left out here, because the command fails with that error.
 */
export function diagnosisLines({ works, servers }: Diagnosis, style: Style): string[] {
  return servers.flatMap(({ url, steps, problem }, index) => [
    ...(servers.length > 1 ? [style.strong(url)] : []),
    ...facts(
      steps.filter(({ result, text }) => result !== 'failed' && text !== '').map(({ step, text }) => [step, text]),
    ),
    ...(problem && (works || index > 0) ? [style.bad(problem.message), problem.help] : []),
  ]);
}
