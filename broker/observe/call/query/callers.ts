import type { CallLog } from '../call-log.ts';
import type { Caller } from '../model/call-log.ts';
import { isProblem } from '../model/call.ts';
import type { Client } from '../record.ts';
import { levelOf } from './describe-call.ts';
import { visitInTurns } from './in-turns.ts';

/** Of the connections without a name that have ended, only the latest are listed. Their calls stay in the log. */
const ENDED_UNNAMED = 5;

/** Lists the programs that are connected or have calls in the log, by name, and counts the folded calls. */
export async function listCallers(log: CallLog): Promise<{ programs: Caller[]; folded: number }> {
  const counts = new Map<Client, { calls: number; errors: number; skipped: number }>();
  const countsOf = (client: Client) => {
    const found = counts.get(client) ?? { calls: 0, errors: 0, skipped: 0 };
    counts.set(client, found);
    return found;
  };
  let folded = 0;
  await visitInTurns(log.calls, (call) => {
    const own = countsOf(call.client);
    if (call.isFolded) {
      folded++;
      return;
    }
    own.calls++;
    if (isProblem(levelOf(call))) own.errors++;
    if (call.operation === 'skipped') own.skipped += call.count;
  });
  for (const { clients } of log.programs) for (const client of clients) countsOf(client);

  const byLabel = Map.groupBy(counts, ([client]) => client.label);
  const programs = [...byLabel].map(([name, all]): Caller => {
    const clients = all.map(([client]) => client).toSorted((a, b) => a.number - b.number);
    const open = clients.filter(({ closedAt }) => closedAt === null);
    const newest = clients.at(-1);
    const sum = (figure: 'calls' | 'errors' | 'skipped') => all.reduce((total, [, own]) => total + own[figure], 0);
    const latest = (timeOf: (client: Client) => number) =>
      clients.reduce((max, client) => Math.max(max, timeOf(client)), 0);
    const droppedUntil = latest((client) => {
      const memory = log.programOf(client);
      return Math.max(memory?.setUp.droppedUntil ?? 0, memory?.messages.droppedUntil ?? 0);
    });
    return {
      name,
      language: newest?.lang ?? null,
      version: newest?.version ?? null,
      nodes: open.map(({ node }) => node).toSorted(),
      endedAt: open.length > 0 ? null : latest(({ closedAt }) => closedAt ?? 0),
      isUnnamed: newest?.isUnnamed === true && newest.unreadable === null,
      unreadable: [newest, ...open].find((client) => client?.unreadable)?.unreadable ?? null,
      calls: sum('calls'),
      errors: sum('errors'),
      droppedUntil: droppedUntil || null,
      skipped: sum('skipped'),
    };
  });
  const ended = programs.filter(({ isUnnamed, endedAt }) => isUnnamed && endedAt !== null);
  const hidden = new Set(ended.toSorted((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0)).slice(ENDED_UNNAMED));
  const listed = programs.filter((program) => !hidden.has(program));
  return { programs: listed.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })), folded };
}
