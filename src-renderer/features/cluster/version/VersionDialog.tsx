import { useState } from 'react';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { SERVER_LINES } from '#broker/cluster/server/model/server-version.ts';
import { useRestart } from '#renderer/features/lab-state/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { toast } from '#renderer/ui/toasts.ts';

const OPTIONS = [
  { id: 'default', label: 'Default', detail: 'the newest that Jetlab has' },
  ...SERVER_LINES.toReversed().map((line) => ({ id: line, label: line })),
];

/**
 * The dialog in which the user chooses the nats-server version for one node, or for all nodes if `node` is `null`. The
 * affected nodes are restarted.
 */
export function VersionDialog({ node, onClose }: { node: NodeName | null; onClose: () => void }) {
  const lab = useTopic('lab.snapshot', null);
  const change = useRestart('lab.useVersion');
  const nodes = lab?.nodes ?? [];
  const now = new Set(
    nodes.flatMap((item) => (node === null || item.name === node ? [item.version ?? 'default'] : [])),
  );
  const [chosen, setChosen] = useState<string | null>(null);
  const version = chosen ?? (now.size === 1 ? ([...now][0] ?? null) : null);
  const isRunning = nodes.some(({ name, state }) => 'pid' in state && (node === null || name === node));
  const staysMixed =
    node !== null && nodes.some((candidate) => candidate.name !== node && (candidate.version ?? 'default') !== version);
  const run = async () => {
    const done = version && (await change.call({ version, node }));
    if (!done) return;
    const title = `${node ?? 'Every node'} has nats-server ${done.release} now`;
    toast({ tone: 'plain', title });
    announce(title);
    onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title={node === null ? 'Version of nats-server' : `Version of nats-server on ${node}`}
      icon="restart"
      leave={change.isBusy ? 'Close' : 'Cancel'}
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={change.isBusy}
          isDisabled={version === null}
          onPress={() => void run()}
        >
          {isRunning ? 'Restart with it' : 'Use it'}
        </Button>
      }
    >
      <Field label="Version" help="Jetlab fetches the version if this machine does not have it.">
        {(ids) => (
          <Select
            label="Version"
            options={OPTIONS}
            value={version}
            placeholder="The nodes have different versions"
            onChange={setChosen}
            {...ids}
          />
        )}
      </Field>
      {isRunning && (
        <p>
          {node === null
            ? 'The nodes restart one after the other, each when the one before is ready. Streams with three replicas go on.'
            : `${node} restarts. Streams with three replicas go on.`}{' '}
          Jetlab refuses a version that is too old for what the lab stores.
        </p>
      )}
      {change.question}
      {staysMixed && (
        <Note kind="late">
          The other nodes have another version. That is for the time of an upgrade: use new options only after the last
          node is upgraded.
        </Note>
      )}
      {change.error && <ErrorNote error={change.error} />}
    </Dialog>
  );
}
