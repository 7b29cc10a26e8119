import { useState } from 'react';
import type { LoadPlan } from '#broker/cluster/load/model/load.ts';
import { takesLoad } from '#features/load/model/takes-load.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { useTopic, useWork, type HostClient } from '#renderer/host/index.ts';
import { usePrefilled } from '#renderer/state/prefill.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { ANY_NODE, defaultDraft, parseLoad, type LoadDraft } from './load-draft.ts';
import { LoadFields } from './LoadFields.tsx';
import { sampleSubjects } from './sample-subjects.ts';

interface LoadDialogProps {
  /** The stream to preselect; `null` selects the first stream. */
  stream: string | null;
  host: HostClient;
  onClose: () => void;
}

/** Asks for stream, subjects, rate and size, and starts the load. */
export function LoadDialog({ stream, host, onClose }: LoadDialogProps) {
  const streams = (useTopic('stream.list', null) ?? []).filter(({ name }) => takesLoad(name));
  const [chosenName, setChosenName] = useState(stream);
  const chosen = streams.find((stream) => stream.name === chosenName) ?? streams[0];
  return chosen ? (
    <LoadForm
      key={chosen.name}
      stream={chosen}
      streams={streams}
      host={host}
      onStream={setChosenName}
      onClose={onClose}
    />
  ) : (
    <Dialog onClose={onClose} title="Put load on a stream" icon="play">
      <EmptyState icon="streams" title="No streams on this cluster">
        Create a stream first. Jetlab publishes the load to its subjects.
      </EmptyState>
    </Dialog>
  );
}

interface LoadFormProps {
  stream: StreamSummary;
  streams: readonly StreamSummary[];
  host: HostClient;
  onStream: (name: string) => void;
  onClose: () => void;
}

function LoadForm({ stream, streams, host, onStream, onClose }: LoadFormProps) {
  const nodes = useTopic('lab.snapshot', null)?.nodes ?? [];
  const [draft, setDraft] = useState<LoadDraft>(() => ({
    ...defaultDraft,
    subjects: sampleSubjects(stream.subjects).join('\n'),
  }));
  usePrefilled('load', ({ subjects, rate, node }) =>
    setDraft({ ...draft, subjects: subjects.join('\n'), rate: String(rate), node: node ?? ANY_NODE }),
  );
  const { isBusy, error: refusal, run } = useWork('load.start');
  const { plan, errors } = parseLoad(draft, stream);
  const isValid = Object.keys(errors).length === 0;
  const start = () =>
    run(async () => {
      await host.call('load.start', plan);
      onClose();
    });
  return (
    <Dialog
      onClose={onClose}
      title={`Put load on ${stream.name}`}
      icon="play"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} isDisabled={!isValid} onPress={() => void start()}>
          Start load
        </Button>
      }
    >
      <Field label="Stream">
        {(ids) => (
          <Select
            {...ids}
            label="Stream"
            size="lg"
            mono
            value={stream.name}
            onChange={onStream}
            options={streams.map(({ name, num_replicas }) => ({ id: name, label: name, detail: `R${num_replicas}` }))}
          />
        )}
      </Field>
      <LoadFields draft={draft} errors={errors} nodes={nodes.map((node) => node.name)} onChange={setDraft} />
      {isValid && <Code label="the command" text={loadCommand(plan)} wrap />}
      {refusal && <ErrorNote error={refusal} />}
    </Dialog>
  );
}

/** Returns the `jetlab load` command with the same settings. */
function loadCommand(plan: LoadPlan): string {
  const node = plan.node ? ` --node ${plan.node}` : '';
  return `jetlab load ${plan.stream} --rate ${plan.rate} --size ${plan.size}${node} --subject ${plan.subjects.join(' ')}`;
}
