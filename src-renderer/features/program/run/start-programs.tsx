import { visibleText } from '#basics/text/visible-text.ts';
import type { Host, InputOf } from '#features/contracts.ts';
import type { RunnerProgram } from '#features/program/model/runner.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { attempt } from './attempt.ts';
import styles from './Run.module.css';

/** Starts programs of the project. It first shows each command that the user has not agreed to yet. */
export function startPrograms(
  host: Host,
  programs: readonly RunnerProgram[],
  what: InputOf<'runner.start'>['what'] = 'missing',
): void {
  const asked = programs.filter(({ isAgreed }) => !isAgreed);
  const input = { names: programs.map(({ name }) => name), what, shown: asked.map(({ line }) => line) };
  const start = () => void attempt('Not started', () => host.call('runner.start', input));
  if (asked.length === 0) return start();
  openDialog((close) => (
    <Dialog
      title={asked.length === 1 ? 'Run this command?' : 'Run these commands?'}
      icon="terminal"
      onClose={close}
      footer={
        <Button variant="primary" size="lg" icon="play" onPress={() => (close(), start())}>
          Run
        </Button>
      }
    >
      <div className={styles.commands}>
        <p className="text-2">What jetlab.yaml says here runs on your computer, with your rights.</p>
        {asked.map(({ name, line }) => (
          <section key={name}>
            <h3 className="mono">{name}</h3>
            <Code label={`Command of ${name}`} text={visibleText(line)} wrap />
          </section>
        ))}
      </div>
    </Dialog>
  ));
}
