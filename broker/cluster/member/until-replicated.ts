import { pollUntil } from '#basics/node/wait/index.ts';
import type { MemberLab } from './member-lab.ts';
import type { Survey, SurveyedGroup } from './model/survey.ts';
import { readSurvey } from './read-survey.ts';

const POLLING = { timeoutMs: 30_000, everyMs: 100 };

/**
 * Waits until each member has its streams and consumers, and the messages that are stored now. Returns the labels of
 * those that still lack a replica at the time limit.
 *
 * It asks each node, because after a restore a leader reports a follower as current while that is still empty.
 */
export async function untilReplicated(lab: Pick<MemberLab, 'cluster' | 'shape'>): Promise<string[]> {
  const first = await readSurvey(lab);
  const behindIn = ({ groups }: Survey): string[] =>
    [...groups.values()]
      .filter((group) => !isReplicated(group, lastSeqOf(first.groups.get(group.id) ?? group)))
      .map(({ label }) => label);
  const read = async () => behindIn(await readSurvey(lab));
  return pollUntil(read, ({ length }) => length === 0, POLLING);
}

function lastSeqOf({ copies }: SurveyedGroup): number {
  return Math.max(...[...copies.values()].map((state) => state?.last_seq ?? 0));
}

function isReplicated({ members, copies, desired }: SurveyedGroup, upTo: number): boolean {
  return desired === null && members.every((node) => copies.has(node) && (copies.get(node)?.last_seq ?? 0) >= upTo);
}
