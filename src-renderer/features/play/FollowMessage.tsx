import { useState } from 'react';
import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import { TraceDialog } from '#renderer/features/program/index.ts';
import { useCall } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { usePlay } from './play-state.ts';

/** Publishes one message on a subject of the design, and shows its trace. */
export function FollowMessage({ subjects }: { subjects: readonly string[] }) {
  const send = useCall('play.sendOne');
  const [wanted, setWanted] = useState<string | null>(null);
  const subject = subjects.find((candidate) => candidate === wanted) ?? subjects[0];
  const last = usePlay(({ status }) => (status?.trace?.planned === subject ? status?.trace : null));
  if (subject === undefined) return null;
  const show = (start: TraceStart) =>
    openDialog((close) => (
      <TraceDialog start={start} onClose={close}>
        <Losses />
      </TraceDialog>
    ));
  const follow = async () => {
    const sent = await send.call({ subject });
    if (sent) show(sent.start);
  };
  return (
    <Section title="Follow a message">
      <div className="grid gap-8">
        <Select
          label="Subject of the message"
          mono
          options={subjects.map((id) => ({ id, label: id }))}
          value={subject}
          onChange={setWanted}
        />
        <Button icon="send" busy={send.isBusy} onPress={() => void follow()}>
          Send one message
        </Button>
        {send.error && <ErrorNote error={send.error} />}
        {last && (
          <Button icon="trace" onPress={() => show(last.start)}>
            Show trace
          </Button>
        )}
      </div>
    </Section>
  );
}

/** The readers of the design that the message will never reach. */
function Losses() {
  const steps = usePlay(({ status }) => status?.trace?.steps);
  const lost = new Set(steps?.flatMap(({ outcome, text }) => (outcome === 'lost' ? text : [])));
  return [...lost].map((text) => <Note key={text} kind="down" title={text} />);
}
