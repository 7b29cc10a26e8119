import { useState } from 'react';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { reportName } from './format.ts';
import styles from './ReportButton.module.css';

/**
 * Shows the buttons that save a run's report as JSON or HTML. Also shows the paths of the report files, and the
 * terminal command that checks a report without the app.
 */
export function ReportButton({ run }: { run: ExperimentRun }) {
  const host = useHost();
  const [saving, setSaving] = useState<'json' | 'html' | null>(null);
  if (!run.report) return null;
  const save = async (as: 'json' | 'html') => {
    setSaving(as);
    try {
      const { text } = await host.call('experiment.report', { runId: run.runId, as });
      void saveFile(reportName(run, as), text);
    } catch (thrown) {
      toastRefusal(thrown, 'experiment.report');
    }
    setSaving(null);
  };
  return (
    <Popover label="Report" placement="bottom end" trigger={<Button icon="file">Report</Button>}>
      <div className={styles.report}>
        <h2>Report of run {run.number}</h2>
        <p>One page with the charts, to share. It opens in any browser, without a network.</p>
        <Button icon="download" busy={saving === 'html'} onPress={() => void save('html')}>
          Save the page
        </Button>
        <CopyValue value={run.report.html} label="path of the page" />
        <p>The complete history in one file. From this file alone the checker can compute the verdict again.</p>
        <Button icon="download" busy={saving === 'json'} onPress={() => void save('json')}>
          Save the history
        </Button>
        <CopyValue value={run.report.json} label="path of the history" />
        <CopyValue value={`jetlab experiment verify ${quoted(run.report.json)}`} label="command that checks it" />
      </div>
    </Popover>
  );
}

function quoted(path: string): string {
  return /^[\w./\\:-]+$/.test(path) ? path : `"${path}"`;
}
