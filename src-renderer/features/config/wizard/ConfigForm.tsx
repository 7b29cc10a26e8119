import { useState, type ReactNode } from 'react';
import { codeLanguages, type CodeLanguage } from '#features/codegen/model/config/index.ts';
import type { Step as ShownStep } from '#renderer/ui/Steps.tsx';
import { codeTab, type LinedCode } from '../code/code-tab.ts';
import { CodePanel } from '../code/CodePanel.tsx';
import { changedNames, type AnyField } from '../config-draft.ts';
import type { DraftStore } from '../draft-store.ts';
import { JsonEditor, type JsonEditorProps } from '../json/JsonEditor.tsx';
import type { FormProblem } from '../problem.ts';
import { describeForm } from './format-form.ts';
import styles from './WizardFrame.module.css';
import { WizardFrame } from './WizardFrame.tsx';

/** The props that a screen passes to the form, both for creating and for editing a stream or consumer. */
export interface FormProps<Step extends string> {
  /** The form's title, such as "New stream" or "Edit ORDERS". */
  label: string;
  mode: 'create' | 'update';
  useDraft: DraftStore<Step>;
  bar: ReactNode;
  review: (problems: readonly FormProblem[]) => ReactNode;
  submitLabel: string;
  isBusy: boolean;
  /** Why there is nothing to submit, for example because nothing was changed. Unset or `null` otherwise. */
  idle?: string | null;
  onSubmit: () => void;
}

interface ConfigFormProps<Step extends string> extends FormProps<Step> {
  noun: 'stream' | 'consumer';
  fields: readonly AnyField[];
  schema: JsonEditorProps['schema'];
  problems: readonly FormProblem[];
  steps: readonly ShownStep<Step>[];
  titles: Readonly<Record<Step, { title: string; lead?: string }>>;
  /** The names of the fields in a step. */
  namesIn: (step: Step) => readonly string[];
  code: (language: CodeLanguage) => LinedCode;
  /** Content for the side panel, shown above the generated code. */
  aside: ReactNode;
  asideLabel: string;
  /** The fields of the current step. */
  children: ReactNode;
}

/** The form for all fields of a configuration, as steps or as JSON, with the equivalent code beside it. */
export function ConfigForm<Step extends string>(props: ConfigFormProps<Step>) {
  const { label, mode, useDraft, noun, fields, problems, idle = null } = props;
  const draft = useDraft();
  const [language, setLanguage] = useState('cli');
  const go = (step: Step) => {
    draft.touch(...(step === 'review' ? fields.map((field) => field.name) : props.namesIn(draft.step)));
    draft.go(step);
  };
  // The code panel marks the fields that changed since the user entered the current step.
  const changed = changedNames(fields, draft.atStep, draft.config);
  return (
    <WizardFrame
      label={label}
      bar={props.bar}
      steps={props.steps}
      current={draft.step}
      onGo={go}
      {...(draft.step === 'json' ? { next: { id: 'review' as Step, label: 'Review' } } : {})}
      {...props.titles[draft.step]}
      {...describeForm(draft, problems, { noun, mode, idle })}
      submitLabel={props.submitLabel}
      point={mode === 'create' ? `${noun}s.new` : undefined}
      isBusy={props.isBusy}
      onSubmit={props.onSubmit}
      side={
        <aside className={styles.side} aria-label={props.asideLabel} data-region="inspector">
          {props.aside}
          <CodePanel
            label={`The ${noun} as code`}
            tabs={codeLanguages.map((language) =>
              codeTab(language.id, language.label, props.code(language.id), changed),
            )}
            inBar={4}
            selected={language}
            onSelect={setLanguage}
          />
        </aside>
      }
    >
      {props.children}
      {draft.step === 'review' && props.review(problems)}
      {draft.step === 'json' && (
        <JsonEditor
          label={`${label} as JSON`}
          config={draft.config}
          fields={fields}
          schema={props.schema}
          problems={problems}
          onChange={draft.replace}
          onUnreadable={(text) => draft.setUnreadable('json', text)}
        />
      )}
    </WizardFrame>
  );
}
