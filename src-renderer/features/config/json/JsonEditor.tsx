import { useState } from 'react';
import { formatJson } from '#basics/text/json-text.ts';
import { configIn } from '#features/config/model/config-in.ts';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { sameValue, type AnyField, type Config } from '../config-draft.ts';
import type { FormProblem } from '../problem.ts';
import { completeConfig } from './json-complete.ts';
import { locateProblems, readConfig, type ConfigSchema } from './json-problems.ts';
import styles from './JsonEditor.module.css';

export interface JsonEditorProps {
  label: string;
  config: Config;
  fields: readonly AnyField[];
  schema: ConfigSchema;
  problems: readonly FormProblem[];
  onChange: (config: Config) => void;
  /** Reports why the text is not a valid configuration, or `null` when it is valid. */
  onUnreadable: (text: string | null) => void;
}

/**
 * Edits the whole configuration as JSON. It completes names and values, and checks them by the same rules as the form.
 */
export function JsonEditor({ label, config, fields, schema, problems, onChange, onUnreadable }: JsonEditorProps) {
  const [typed, setTyped] = useState(() => printed(config));
  const read = readConfig(typed, schema);
  // Replace the typed text if the form or a fix has changed the configuration in the meantime.
  const text = read.at === 'read' && !sameValue(read.config, config) ? printed(config) : typed;
  const [goTo, setGoTo] = useState<{ at: number } | null>(null);
  const shown = read.at === 'unreadable' ? read.problems : locateProblems(text, problems);
  return (
    <div className={styles.json}>
      <CodeEditor
        label={label}
        language="json"
        value={text}
        problems={shown}
        complete={(all, cursor) => completeConfig(fields, all, cursor)}
        goTo={goTo}
        onChange={(changed) => {
          const next = withoutState(changed);
          setTyped(next);
          const result = readConfig(next, schema);
          onUnreadable(
            result.at === 'read' ? null : (result.problems[0]?.text ?? 'This text is not a valid configuration.'),
          );
          if (result.at === 'read') onChange(result.config);
        }}
      />
      <ul className={styles.problems} aria-label="Problems in the text">
        {shown.length === 0 && <li className={styles.none}>No problems</li>}
        {shown.map((problem, index) => (
          <li key={index}>
            <button type="button" onClick={() => setGoTo({ at: problem.from })} className={styles[problem.severity]}>
              <Icon name={problem.severity === 'error' ? 'error' : 'warn'} size={14} />
              <span>{problem.text}</span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** If the user pastes the output of a stream or consumer `info`, extracts its configuration and drops the state. */
function withoutState(text: string): string {
  const json = formatJson(text, { maxChars: 0 });
  const value: unknown = json.isJson ? JSON.parse(text) : null;
  const config = configIn(value);
  return config === value ? text : printed(config as Config);
}

function printed(config: Config): string {
  return JSON.stringify(config, null, 2);
}
