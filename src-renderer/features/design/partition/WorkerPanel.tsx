import { useState } from 'react';
import { WORKER_LANGUAGES, workerCode, type WorkerLanguage } from '#features/design/model/partition/code/index.ts';
import type { PartitionPlan } from '#features/design/model/partition/propose.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';

const LANGUAGES = Object.entries(WORKER_LANGUAGES).map(([id, { title }]) => ({
  id: id as WorkerLanguage,
  label: title,
}));

/** Shows the complete source code of a worker for the proposed partitioning. */
export function WorkerPanel({ plan }: { plan: PartitionPlan }) {
  const [language, setLanguage] = useState<WorkerLanguage>('typescript');
  const { file } = WORKER_LANGUAGES[language];
  const code = workerCode(plan, language);
  return (
    <Panel
      title="Code of a worker"
      end={
        <span className="line">
          <Segmented label="Language" size="sm" options={LANGUAGES} value={language} onChange={setLanguage} />
          <Button size="sm" icon="download" onPress={() => void saveFile(file, code)}>
            Save {file}
          </Button>
        </span>
      }
    >
      <Code label={file} text={code} />
    </Panel>
  );
}
