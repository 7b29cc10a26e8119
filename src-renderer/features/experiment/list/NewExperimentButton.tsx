import type { ExperimentEntry } from '#broker/experiment/model/experiment.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { pathOfFile } from '../lab-path.ts';
import { freeFileName } from './entry-list.ts';

/** The text of a new file: a complete experiment that runs without changes. */
const NEW_EXPERIMENT = `# What must hold, what to publish, what to break, and in which order.
name: My experiment
hypothesis: Killing the leader under load loses no acked message.
seed: 1

# Jetlab creates this stream for the run and deletes it afterwards.
stream:
  name: MINE
  subjects: ['mine.>']
  num_replicas: 3

publishers:
  - name: p1
    subjects: [mine.a, mine.b]
    rate: 300

steps:
  - { do: wait, for: steady, within: 30s }
  - do: inject
    id: kill
    fault: { kind: node.kill, aim: { by: leader, group: stream/MINE } }
  - { do: wait, for: new-leader, within: 20s }
  - { do: wait, for: publishing, within: 20s }
  - { do: heal, id: kill }

limits:
  publishGap: 20s
  whole: 60s
`;

interface NewExperimentButtonProps {
  entries: readonly ExperimentEntry[];
  variant?: 'outline' | 'primary';
}

/** The button that creates a ready-to-run example experiment in the workspace, and opens it. */
export function NewExperimentButton({ entries, variant = 'outline' }: NewExperimentButtonProps) {
  const host = useHost();
  const create = async () => {
    const file = freeFileName('my-experiment.yaml', entries);
    try {
      await host.call('experiment.save', { file, text: NEW_EXPERIMENT });
      navigate(pathOfFile({ from: 'workspace', file }));
    } catch (thrown) {
      toastRefusal(thrown, 'experiment.save');
    }
  };
  return (
    <Button variant={variant} icon="plus" onPress={() => void create()}>
      New experiment
    </Button>
  );
}
