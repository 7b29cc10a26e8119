import type { LabSnapshot } from '#domain/lab/lab.ts';
import type { NodeName } from '#domain/lab/node.ts';
import type { Leftovers } from '../../../../broker/index.ts';
import type { Notices } from '../../ground/workspace/notices.ts';

/** Describes the processes that an interrupted run has left. `because` is a sentence without its full stop. */
export function sayLeftovers(notices: Notices, { ended, spared }: Leftovers, because: string): void {
  if (ended.length > 0) {
    const what = ended.length === 1 ? 'one process' : `${ended.length} processes`;
    notices.say('leftovers-ended', `${because}. Jetlab has now ended ${what} (pid ${ended.join(', ')}).`);
  }
  for (const { pid, reason } of spared) {
    notices.say(`leftover-${pid}`, `${because}. Jetlab did not end process ${pid}: ${reason}.`);
  }
}

/** Tells the user that the lab uses other ports than usual, and which program uses the usual ones. */
export function sayPorts(notices: Notices, base: number, moved: LabSnapshot['ports']['moved']): void {
  notices.dismiss('ports-moved');
  if (moved === null) return;
  const holder = moved.holder === null ? 'another program' : moved.holder;
  notices.say('ports-moved', `Port ${moved.port} is in use by ${holder}. The lab uses the ports from ${base} instead.`);
}

export function sayMetaSize(notices: Notices, misled: readonly NodeName[], size: number): void {
  if (misled.length === 0) return notices.dismiss('meta-size');
  const who = new Intl.ListFormat('en').format(misled);
  notices.say(
    'meta-size',
    `${who} ${misled.length === 1 ? 'does' : 'do'} not know that the meta group has ${size} members. A cut could then delete streams. Save what you need, and reset the lab.`,
  );
}
