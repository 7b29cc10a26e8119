import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import styles from './SettingsScreen.module.css';

const FILE = 'jetlab-diagnostics.md';

/** Shows the whole diagnostics text, so that the user can read it before sharing it. Jetlab sends it nowhere. */
export function DiagnosticsDialog({ text, onClose }: { text: string; onClose: () => void }) {
  const save = () => {
    void saveFile(FILE, text);
  };
  return (
    <Dialog
      onClose={onClose}
      title="Diagnostics for a bug report"
      icon="file"
      size="xl"
      leave="Close"
      footer={
        <Button size="lg" variant="primary" icon="download" onPress={save}>
          Save as a file
        </Button>
      }
    >
      <p>Add this text to your bug report. Jetlab sends it nowhere. Passwords, tokens and keys are masked.</p>
      <div className={styles.report}>
        <Code label="Diagnostics" text={text} />
      </div>
    </Dialog>
  );
}
