import { useState } from 'react';
import { nodesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import { describeResized } from '#features/lab-state/model/resized.ts';
import { useTopic } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import type { ShapeChoice } from './shape-choices.ts';
import { useRestart } from './use-restart.tsx';
import { WorkNote } from './WorkNote.tsx';

/** The description of each lab topology, such as one node or two regions: what it is good for, in a sentence or two. */
const WORDS: Record<string, string> = {
  1: 'A single server starts at once and has no elections. It cannot survive a failure.',
  3: 'Streams with three replicas survive the loss of one node.',
  5: 'Streams with five replicas survive the loss of two nodes. Each node needs about 25 MB of memory.',
  regions:
    'East and west have three nodes each and share one JetStream. Cut them from each other, and try what disaster recovery really keeps.',
  edge: 'A shop with one server and a JetStream of its own is connected to a centre of three nodes. It works on while it is offline.',
};

/** Explains which data moves and which stays, then changes the lab's number of nodes. */
export function ResizeDialog({ choice, onClose }: { choice: ShapeChoice; onClose: () => void }) {
  const resize = useRestart('lab.resize');
  const work = useTopic('labState.work', null);
  const listed = useTopic('stream.list', null)?.length ?? 0;
  // The list empties and fills again while the lab changes.
  const [confirmed, setConfirmed] = useState(0);
  const streams = resize.isBusy ? confirmed : listed;
  const { name, label, shape } = choice;
  const nodes = counted(nodesOf(shape).length, 'node');
  const run = async () => {
    setConfirmed(listed);
    const done = await resize.call({ size: shape });
    if (!done) return;
    const text = [`${(done.tookMs / 1_000).toFixed(1)} s.`, ...describeResized(done)].join(' ');
    toast({ tone: 'plain', title: `The lab has ${label} now`, text });
    announce(`The lab has ${label} now. ${text}`);
    onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title={`A lab of ${label}`}
      icon="restart"
      leave={resize.isBusy ? 'Close' : 'Cancel'}
      footer={
        <Button size="lg" variant="primary" busy={resize.isBusy} onPress={() => void run()}>
          Change to {label}
        </Button>
      }
    >
      <p>{WORDS[name]}</p>
      <p>
        {streams === 0
          ? `Jetlab starts ${nodes} with empty storage.`
          : `Jetlab copies ${counted(streams, 'stream')} with their consumers, starts ${nodes} with empty storage, and puts them back.`}{' '}
        The earlier lab stays as a saved state. Applications lose their connections for some seconds; what they publish
        in the meantime does not move.
      </p>
      {shape === 1 && <Note kind="late">Each stream gets one replica.</Note>}
      {resize.question}
      {work?.at === 'working' && <WorkNote work={work} />}
      {resize.error && <ErrorNote error={resize.error} />}
    </Dialog>
  );
}
