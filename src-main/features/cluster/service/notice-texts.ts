import type { OutsideReads } from '#broker/cluster/config/index.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Leftovers } from '#broker/index.ts';
import { formatListeners, type Listener } from '#features/monitor/model/listeners.ts';
import type { Notices } from '#platform/workspace/notices.ts';

/**
 * Shows notices about the processes that an earlier, interrupted run of the lab left behind.
 *
 * @param because the first sentence of each notice, without its full stop. It says why processes were left behind
 */
export function notifyLeftovers(notices: Notices, { ended, spared }: Leftovers, because: string): void {
  if (ended.length > 0) {
    const what = ended.length === 1 ? 'one process' : `${ended.length} processes`;
    notices.post('leftovers-ended', `${because}. Jetlab has now ended ${what} (pid ${ended.join(', ')}).`);
  }
  for (const { pid, reason } of spared) {
    notices.post(`leftover-${pid}`, `${because}. Jetlab did not end process ${pid}: ${reason}.`);
  }
}

/** Tells the user that the lab uses other ports than usual, and which program uses the usual ones. */
export function notifyPorts(notices: Notices, base: number, moved: LabSnapshot['ports']['moved']): void {
  notices.dismiss('ports-moved');
  if (moved === null) return;
  const holder = moved.holder === null ? 'another program' : moved.holder;
  notices.post(
    'ports-moved',
    `Port ${moved.port} is in use by ${holder}. The lab uses the ports from ${base} instead.`,
  );
}

/**
 * Tells the user which ports of the lab other machines can reach.
 *
 * @returns the notice; `null` if all are on loopback
 */
export function notifyExposed(notices: Notices, exposed: readonly Listener[], isOpen: boolean): string | null {
  notices.dismiss('exposed');
  if (exposed.length === 0) return null;
  const text =
    `Other machines can reach the lab, because your server lines name a host: ${formatListeners(exposed)}. ` +
    `${isOpen ? 'The lab asks for no login. ' : ''}Without the host, these ports are on 127.0.0.1.`;
  notices.post('exposed', text);
  return text;
}

/** Tells the user which environment variables and files the user's own configuration lines make the servers read. */
export function notifyOutsideReads(notices: Notices, { variables, files }: OutsideReads): string | null {
  notices.dismiss('outside-reads');
  const read = [
    ...variables.map((name) => `the environment variable ${name}`),
    ...files.map((path) => `the file ${path}`),
  ];
  if (read.length === 0) return null;
  const text = `Your server lines read ${new Intl.ListFormat('en').format(read)}.`;
  notices.post('outside-reads', text);
  return text;
}

export function notifyMetaSize(notices: Notices, misled: readonly NodeName[], size: number): void {
  if (misled.length === 0) return notices.dismiss('meta-size');
  const who = new Intl.ListFormat('en').format(misled);
  notices.post(
    'meta-size',
    `${who} ${misled.length === 1 ? 'does' : 'do'} not know that the meta group has ${size} members. A cut could then delete streams. Save what you need, and reset the lab.`,
  );
}

/** Tells the user which nodes did not become ready in a start, and how to go on. */
export function notifyUnhealthy(notices: Notices, unhealthy: readonly { node: NodeName; reason: string }[]): void {
  if (unhealthy.length === 0) return notices.dismiss('unhealthy');
  const reasons = unhealthy.map(({ node, reason }) => `${node} was not ready at the end of the start: ${reason}.`);
  notices.post(
    'unhealthy',
    `${reasons.join(' ')} See \`jetlab groups\` and \`jetlab logs\`. If a node does not catch up, restart it or let the leader step down.`,
  );
}

/** Tells the user which nodes had not joined the meta group when the start ended. */
export function notifyUnlisted(notices: Notices, unlisted: readonly NodeName[]): void {
  if (unlisted.length === 0) return notices.dismiss('unlisted');
  const who = new Intl.ListFormat('en').format(unlisted);
  notices.post(
    'unlisted',
    `At the end of the start, the meta leader did not list ${who}. A node that is not listed gets no replicas, so a stream with a replica on each node is refused.`,
  );
}
