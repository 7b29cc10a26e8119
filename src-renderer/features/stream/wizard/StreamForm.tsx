import { useState } from 'react';
import { streamCode } from '#features/codegen/model/config/index.ts';
import {
  checkStreamConfig,
  StreamConfig,
  streamFields,
  type StreamIntentId,
  type StreamCheckContext,
  type Traffic,
} from '#features/config/model/stream/index.ts';
import {
  ConfigForm,
  FieldGroup,
  openProblems,
  rowDraft,
  unknownNames,
  type FieldRowDraft,
  type FormProblem,
  type FormProps,
} from '#renderer/features/config/index.ts';
import { useDestination } from '#renderer/state/world.ts';
import { EstimatePanel } from './EstimatePanel.tsx';
import { LimitsStep } from './LimitsStep.tsx';
import { StorageStep } from './StorageStep.tsx';
import { fieldsOf, stepTitles, viewSteps, type StreamStep } from './stream-steps.ts';
import styles from './StreamForm.module.css';
import { SubjectsStep } from './SubjectsStep.tsx';

interface StreamFormProps extends FormProps<StreamStep> {
  checkContext: StreamCheckContext;
  /**
   * When a stream is edited, the changes that the server would refuse. They are shown with the form's other problems.
   */
  more?: readonly FormProblem[];
  measured: Traffic | null;
}

/** The traffic that the storage estimate assumes at first, if no traffic has been measured. */
const emptyTraffic: Traffic = { rate: 100, size: 500 };

/** The form with all fields of a stream, used both to create and to edit one. */
export function StreamForm({ checkContext, more = [], measured, ...form }: StreamFormProps) {
  const { mode, useDraft } = form;
  const destination = useDestination();
  const draft = useDraft();
  const [traffic, setTraffic] = useState<Traffic>(measured ?? emptyTraffic);
  const config = draft.config as StreamConfig;
  const problems = openProblems(draft, [...more, ...checkStreamConfig(config, checkContext)]);
  const rows = rowDraft(draft, { fields: streamFields, problems, mode, base: draft.base });
  const version = checkContext.version ?? null;
  return (
    <ConfigForm
      {...form}
      noun="stream"
      fields={streamFields}
      schema={StreamConfig}
      problems={problems}
      steps={viewSteps(draft, problems)}
      titles={stepTitles}
      namesIn={fieldsOf}
      code={(language) => streamCode(config, language, destination)}
      asideLabel="Estimate and code"
      aside={<EstimatePanel config={config} traffic={traffic} onTraffic={setTraffic} measured={measured} />}
    >
      {draft.step === 'subjects' && (
        <SubjectsStep
          draft={rows}
          version={version}
          intent={draft.intent}
          {...(mode === 'create' ? { onIntent: (intent: StreamIntentId) => useDraft.setState({ intent }) } : {})}
        />
      )}
      {draft.step === 'limits' && <LimitsStep draft={rows} version={version} traffic={traffic} />}
      {draft.step === 'storage' && <StorageStep draft={rows} version={version} servers={checkContext.servers} />}
      {draft.step === 'advanced' && <AdvancedStep draft={rows} version={version} />}
    </ConfigForm>
  );
}

interface AdvancedStepProps {
  draft: FieldRowDraft;
  version: string | null;
}

const fields = streamFields.filter((field) => field.group === 'advanced');

/**
 * The wizard's step for advanced options, and for fields of a newer server that this version of Jetlab does not know.
 */
function AdvancedStep({ draft, version }: AdvancedStepProps) {
  const unknown = unknownNames(streamFields, draft.config);
  return (
    <>
      <FieldGroup fields={fields} draft={draft} version={version} />
      {unknown.length > 0 && (
        <>
          <h3 className={styles.heading}>Fields this version of Jetlab does not know</h3>
          <p className="text-2 fs-12">Jetlab keeps them unchanged. You can edit them as JSON.</p>
          <dl className={styles.unknown}>
            {unknown.map((name) => (
              <div key={name}>
                <dt className="mono">{name}</dt>
                <dd className="mono">{JSON.stringify(draft.config[name])}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
    </>
  );
}
