import { compareVersions } from '#basics/nats/config-field.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { runningVersions } from './running-versions.ts';

const BATCHES_SINCE = '2.12.0';

/** Warns if a node runs a nats-server older than 2.12, which panics when it replicates an atomic batch. */
export function BatchWarning() {
  const lab = useTopic('lab.snapshot', null);
  const old = runningVersions(lab?.nodes ?? []).filter(({ version }) => compareVersions(version, BATCHES_SINCE) < 0);
  if (old.length === 0) return null;
  const nodes = old.flatMap((item) => item.nodes);
  return (
    <Note kind="down" title="Do not publish a batch now" role="status">
      {nodes.join(' and ')} {nodes.length === 1 ? 'runs' : 'run'} nats-server{' '}
      {old.map(({ version }) => version).join(', ')}, which does not know atomic batches. Such a server crashes when it
      gets one as a replica, or stores the messages one by one. Upgrade every node to 2.12 or later first.
    </Note>
  );
}
