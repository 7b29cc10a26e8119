import { isJetlabError } from '#basics/errors/errors.ts';
import type { Cli } from '#cli/cli.ts';

const UNANSWERED = ['no-leader', 'no-quorum', 'stream-offline', 'server-timeout', 'not-permitted'];

/** Reads from the leader, which has the newest value. If it does not answer, reads from any replica and says so. */
export async function leaderFirst<T>(
  { out }: Cli,
  options: { leader?: boolean },
  read: (from: 'leader' | 'any') => Promise<T>,
): Promise<T> {
  try {
    return await read('leader');
  } catch (error) {
    if (options.leader || !isJetlabError(error) || !UNANSWERED.includes(error.code)) throw error;
    const answer = await read('any');
    out.remark('The leader did not answer, so this is from any replica and can be old.');
    return answer;
  }
}
