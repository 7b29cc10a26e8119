import { useState } from 'react';
import { formatRate } from '#features/design/model/audit.ts';
import type { PlannedSubject } from '#features/design/model/document.ts';
import { updateSubjects } from '#features/design/model/edit/items.ts';
import { Duration } from '#features/design/model/flow/quantities.ts';
import { withFlows } from '#features/design/model/flow/with-flows.ts';
import { sampleSubject } from '#features/design/model/placeholder.ts';
import { TABLE_COLUMNS } from '#features/design/model/table/columns.ts';
import { subjectsUnder } from '#features/design/model/tree/token-tree.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { useDesign } from '../document/design-state.ts';
import { MatchTestView } from '../match/MatchTestView.tsx';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import styles from './inspector.module.css';
import { MappingPreview } from './MappingPreview.tsx';
import { NotesOf } from './NotesOf.tsx';
import { PayloadPlan } from './PayloadPlan.tsx';
import { Permissions } from './Permissions.tsx';
import { Receivers } from './Receivers.tsx';
import { TokenTable } from './TokenTable.tsx';
import { ValueField } from './ValueField.tsx';

interface BranchInspectorProps {
  model: DesignModel;
  path: string;
  onClose: () => void;
}

/** The inspector for a subject, or for a branch and its subjects. */
export function BranchInspector({ model, path, onClose }: BranchInspectorProps) {
  const node = model.tree.at(path);
  const subject = model.subjectAt(path);
  return (
    <Inspector
      label={`${subject ? 'Subject' : 'Branch'} ${path}`}
      onClose={onClose}
      head={
        <h2 className={styles.subject} title={path}>
          <SubjectText subject={path} />
        </h2>
      }
    >
      {!node ? (
        <Section>
          <EmptyState icon="designer" title="This part no longer exists">
            An edit removed or renamed it.
          </EmptyState>
        </Section>
      ) : subject ? (
        <OfSubject key={node.subject} model={model} subject={subject} index={node.subject} />
      ) : (
        <OfBranch model={model} path={path} indexes={subjectsUnder(node)} />
      )}
    </Inspector>
  );
}

function OfSubject({ model, subject, index }: { model: DesignModel; subject: PlannedSubject; index: number }) {
  const [seed, setSeed] = useState(0);
  const sample = sampleSubject(subject.subject, model.placeholders, seed);
  const isRequest = withFlows(model.design).subjects[index]?.kind === 'request';
  const takeTime = (field: 'timeout' | 'within') => (text: string) => {
    const read = Duration.optional().safeParse(text.trim() || undefined);
    if (read.success) update(index, { [field]: read.data });
    return read.success ? null : 'Enter a duration such as 500ms.';
  };
  return (
    <>
      <Section>
        <div className={styles.chips}>
          {subject.durability && (
            <Chip kind={subject.durability === 'loss-critical' ? 'critical' : 'tolerant'}>
              {subject.durability === 'loss-critical' ? 'Loss-critical' : 'Loss-tolerant'}
            </Chip>
          )}
          {subject.kind && (
            <Chip kind="plain" icon={null}>
              {subject.kind}
            </Chip>
          )}
          <span className="text-3 fs-11 end">
            {[
              subject.rate === undefined ? null : `${subject.rate < 10 ? subject.rate : count(subject.rate)} msg/s`,
              subject.size === undefined ? null : bytes(subject.size),
            ]
              .filter(Boolean)
              .join(' · ')}
          </span>
        </div>
        <div className={styles.sample}>
          <CopyValue value={sample} label="sample subject" />
        </div>
        <p className={styles.caption}>
          Example subject, created from the token types.{' '}
          <button type="button" className={styles.link} onClick={() => setSeed(seed + 1)}>
            New example
          </button>
        </p>
      </Section>
      <TokenTable model={model} subject={subject.subject} />
      <Section title="Plan">
        <div className={styles.choice}>
          <Segmented
            label="Class"
            size="sm"
            options={[
              { id: 'loss-critical', label: 'Loss-critical', icon: 'critical' },
              { id: 'loss-tolerant', label: 'Loss-tolerant', icon: 'tolerant' },
            ]}
            value={subject.durability ?? ('' as 'loss-critical')}
            onChange={(durability) => update(index, { durability })}
          />
        </div>
        {TABLE_COLUMNS.filter((column) => column.id !== 'subject' && column.id !== 'durability').map((column) => (
          <ValueField
            key={column.id}
            label={column.title}
            value={column.show(subject)}
            choices={column.choices}
            onTake={(text) => {
              const read = column.read(text);
              if ('wrong' in read) return read.wrong;
              update(index, read.patch);
              return null;
            }}
          />
        ))}
        {isRequest && (
          <ValueField label="Timeout" value={subject.timeout ?? ''} placeholder="1s" onTake={takeTime('timeout')} />
        )}
        <ValueField
          label="Within"
          value={subject.within ?? ''}
          help="Play checks that 99 % are handled in this time, with all that they cause."
          onTake={takeTime('within')}
        />
      </Section>
      <MatchTestView model={model} asked={sample} />
      <Receivers model={model} subject={subject} index={index} />
      <Permissions model={model} subject={subject.subject} />
      <PayloadPlan model={model} subject={subject} index={index} />
      <MappingPreview model={model} subject={sample} planned={subject.subject} />
      <NotesOf model={model} on={subject.subject} />
    </>
  );
}

function OfBranch({ model, path, indexes }: { model: DesignModel; path: string; indexes: readonly number[] }) {
  const subjects = indexes.map((index) => model.design.subjects[index]!);
  const sum = (of: (planned: PlannedSubject) => number) => subjects.reduce((total, subject) => total + of(subject), 0);
  const critical = sum((planned) => (planned.durability === 'loss-critical' ? 1 : 0));
  const tolerant = sum((planned) => (planned.durability === 'loss-tolerant' ? 1 : 0));
  return (
    <>
      <Section>
        <div className={styles.chips}>
          <Chip kind="plain" icon={null}>
            {counted(indexes.length, 'subject')}
          </Chip>
          {critical > 0 && <Chip kind="critical">{count(critical)} critical</Chip>}
          {tolerant > 0 && <Chip kind="tolerant">{count(tolerant)} tolerant</Chip>}
          <span className="text-3 fs-11 end">{formatRate(subjects.map((subject) => subject.rate))}</span>
        </div>
      </Section>
      <TokenTable model={model} subject={path} />
      <Section title="All subjects of the branch">
        <p className={styles.caption}>Your choice changes every subject of the branch.</p>
        <div className={styles.choice}>
          <Segmented
            label="Class of all subjects"
            size="sm"
            options={[
              { id: 'loss-critical', label: 'Loss-critical', icon: 'critical' },
              { id: 'loss-tolerant', label: 'Loss-tolerant', icon: 'tolerant' },
            ]}
            value={
              critical === indexes.length
                ? 'loss-critical'
                : tolerant === indexes.length
                  ? 'loss-tolerant'
                  : ('' as 'loss-critical')
            }
            onChange={(durability) => updateAll(indexes, { durability })}
          />
        </div>
        {TABLE_COLUMNS.filter((column) =>
          ['kind', 'owner', 'publishers', 'subscribers', 'keep', 'order'].includes(column.id),
        ).map((column) => {
          const shown = new Set(subjects.slice(0, 1_000).map(column.show));
          return (
            <ValueField
              key={column.id}
              label={column.title}
              value={shown.size === 1 ? ([...shown][0] ?? '') : ''}
              placeholder={shown.size > 1 ? 'several' : undefined}
              choices={column.choices}
              onTake={(text) => {
                const read = column.read(text);
                if ('wrong' in read) return read.wrong;
                updateAll(indexes, read.patch);
                return null;
              }}
            />
          );
        })}
      </Section>
      <MatchTestView model={model} asked={`${path}.>`} />
      <NotesOf model={model} on={path} />
    </>
  );
}

function update(index: number, patch: Partial<PlannedSubject>): void {
  updateAll([index], patch);
}

function updateAll(indexes: readonly number[], patch: Partial<PlannedSubject>): void {
  const { history, change } = useDesign.getState();
  if (history) change(updateSubjects(history.design, indexes, patch));
}
