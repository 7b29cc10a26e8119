import { useMemo } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { completeServerOptions } from '#features/cluster/model/server-config/complete.ts';
import { useRestart } from '#renderer/features/lab-state/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { createFormDraft } from '#renderer/state/form-draft.tsx';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import type { Complete, EditorProblem } from '#renderer/ui/code-editor/editor-text.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from './ConfigView.module.css';

const useConfigDraft = createFormDraft<string>('Your configuration of the nodes');

/** The editor for the lines that the user adds to the configuration of every node. */
export function OwnConfig() {
  const kept = useTopic('lab.ownConfig', null);
  const write = useRestart('lab.writeOwnConfig');
  const { draft: edited, setDraft: setEdited, conflict } = useConfigDraft(kept, write.isBusy);
  const text = edited ?? kept ?? '';
  const isChanged = edited !== null && edited !== kept;
  const problems = useMemo(() => problemsOf(write.error, text), [write.error, text]);
  const apply = async () => {
    const done = await write.call({ text });
    if (!done) return;
    setEdited(null);
    const applied = done.how === 'reloaded' ? 'They read it while they ran.' : 'They were restarted.';
    const how = done.exposed === null ? applied : `${applied} ${done.exposed}`;
    toast({ tone: 'plain', title: 'All nodes use your configuration', text: how });
    announce(`All nodes use your configuration. ${how}`);
  };
  return (
    <div className={styles.view}>
      <p className={styles.path}>
        <span>
          Added to the file of every node, in the language of nats-server, for example{' '}
          <span className="mono">max_payload: 2MB</span>. Write <span className="mono">{'{node}'}</span> for the number
          of the node: <span className="mono">{'leafnodes { port: 742{node} }'}</span>. A port without a host is open on
          127.0.0.1 only.
        </span>
      </p>
      <CodeEditor
        label="Your configuration"
        value={text}
        onChange={(next) => setEdited(next === kept ? null : next)}
        language="text"
        complete={complete}
        problems={problems}
      />
      {write.question}
      {isChanged && conflict}
      {write.error && <ErrorNote error={write.error} />}
      <div className="line">
        <Button
          variant="primary"
          busy={write.isBusy}
          isDisabled={!isChanged || conflict !== null}
          onPress={() => void apply()}
        >
          Check and use
        </Button>
        <Button isDisabled={!isChanged || write.isBusy} onPress={() => setEdited(null)}>
          Discard changes
        </Button>
      </div>
    </div>
  );
}

const complete: Complete = (text, at) => {
  const found = completeServerOptions(text, at);
  return (
    found && {
      from: found.from,
      options: found.options.map(({ name, sample, doc, inside }) => ({
        label: name,
        detail: sample,
        info: doc,
        apply: inside ? `${name} ` : `${name}: `,
      })),
    }
  );
};

/** Converts a configuration error to an editor problem that underlines the line that the server named. */
function problemsOf(error: ErrorData | null, text: string): EditorProblem[] {
  const line = Number(/^Line (\d+)$/.exec(String(error?.details['field']))?.[1]);
  if (!error || !line) return [];
  const lines = text.split('\n');
  const from = lines.slice(0, line - 1).join('\n').length + (line > 1 ? 1 : 0);
  return [
    { from, to: from + (lines[line - 1]?.length ?? 0), severity: 'error', text: String(error.details['reason']) },
  ];
}
