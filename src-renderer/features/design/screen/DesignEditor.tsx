import { useEffect } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { useIsDocked } from '#renderer/ui/use-is-docked.ts';
import { AdviceView } from '../advice/AdviceView.tsx';
import { AuditView } from '../audit/AuditView.tsx';
import { DESIGNS_PATH, type View } from '../designer-path.ts';
import { useDesign } from '../document/design-state.ts';
import { DocumentMenu } from '../document/DocumentMenu.tsx';
import { MoveQuestion } from '../document/MoveQuestion.tsx';
import { SavingNote } from '../document/SavingNote.tsx';
import { useOpenDesign, type Opening } from '../document/use-open-design.ts';
import { DesignInspector } from '../inspector/DesignInspector.tsx';
import { IsolationView } from '../isolation/IsolationView.tsx';
import { lintWithLimits, lintWithRules, startLint } from '../lint/lint-store.ts';
import { LintPanel } from '../lint/LintPanel.tsx';
import { AddSubject } from '../map/AddSubject.tsx';
import { useMapView } from '../map/map-view-state.ts';
import { MapView } from '../map/MapView.tsx';
import { PartitionView } from '../partition/PartitionView.tsx';
import { hasView } from '../slots.ts';
import { TableView } from '../table/TableView.tsx';
import { TextView } from '../text/TextView.tsx';
import type { DesignModel } from '../view/design-model.ts';
import { useLive, useRates } from '../view/live-state.ts';
import { useModel } from '../view/use-model.ts';
import styles from './DesignEditor.module.css';
import { DesignerBar } from './DesignerBar.tsx';
import { useDesignerKeys } from './use-designer-keys.ts';

/** The views that take the full width, and so have no inspector. */
const WIDE: ReadonlySet<View> = new Set(['compare', 'audit', 'streams', 'isolation', 'partitions', 'environments']);

interface DesignEditorProps {
  id: string;
  view: View;
}

/** One design in one of its views, with its problems below and the selected item on the right. */
export function DesignEditor({ id, view }: DesignEditorProps) {
  const opening = useOpenDesign(id);
  const history = useDesign((state) => (state.id === id ? state.history : null));
  const isBroken = useDesign((state) => state.id === id && state.history === null && state.typed !== null);
  if (isBroken) return <BrokenDesign id={id} />;
  if (!history) return <OpeningDesign id={id} opening={opening} />;
  return <OpenDesign id={id} view={hasView(view) ? view : 'map'} design={history.design} />;
}

function OpenDesign({ id, view, design }: DesignEditorProps & { design: DesignModel['design'] }) {
  const model = useModel(design, useRates(design));
  const isLive = useLive((state) => state.isTrafficOn);
  const isInspectorOpen = useView((state) => state.isInspectorOpen);
  const chosen = useDesign((state) => state.chosen);
  const editing = useMapView((state) => state.editing);
  const edit = useMapView((state) => state.edit);
  const isDocked = useIsDocked();
  useDesignerKeys(id);
  useEffect(startLint, []);
  const rules = useTopic('rules.file', null);
  useEffect(() => lintWithRules(rules?.text ?? null), [rules]);
  const limits = useTopic('limits.state', null);
  useEffect(() => lintWithLimits(limits?.summary ? limits : null), [limits]);
  useEffect(() => () => useMapView.getState().edit(null), []);
  return (
    <div className="fill-row">
      <div className={styles.main}>
        <DesignerBar id={id} view={view} model={model} />
        {editing?.kind === 'add' && (
          <AddSubject key={editing.under} under={editing.under} onClose={() => closeAdd(edit)} />
        )}
        <SavingNote id={id} showsText={view === 'text'} />
        <Slot name="designer.traffic" id={id} showsRates={view === 'map' || view === 'system'} />
        {view === 'system' && <Slot name="designer.system" key={id} id={id} design={design} />}
        {view === 'audit' && <AuditView model={model} />}
        {view === 'streams' && <AdviceView model={model} />}
        {view === 'isolation' && <IsolationView id={id} model={model} />}
        {view === 'partitions' && <PartitionView key={id} design={design} />}
        {view === 'environments' && <Slot name="designer.environments" id={id} design={design} />}
        {view === 'compare' && <Slot name="designer.compare" id={id} design={design} />}
        {view === 'table' && <TableView model={model} />}
        {view === 'text' && <TextView id={id} />}
        {view === 'map' && <MapView model={model} showsRate={isLive} empty={noSubjects} />}
        {(view === 'map' || view === 'table') && <LintPanel />}
      </div>
      {isInspectorOpen && chosen && !WIDE.has(view) && <DesignInspector model={model} chosen={chosen} />}
      {isInspectorOpen && !chosen && view === 'system' && isDocked && <Slot name="inspector.guide" design={design} />}
      <MoveQuestion />
      <Slot name="designer.open" key={id} id={id} design={design} />
    </div>
  );
}

/** Shown instead of the views while the text is not a valid design. The user can correct the text here. */
function BrokenDesign({ id }: { id: string }) {
  return (
    <div className={styles.main}>
      <ScreenBar title="Designer">
        <BarDivider />
        <DocumentMenu id={id} />
      </ScreenBar>
      <SavingNote id={id} showsText />
      <TextView id={id} />
    </div>
  );
}

function closeAdd(edit: (editing: null) => void): void {
  edit(null);
  requestAnimationFrame(() =>
    document.querySelector<HTMLElement>('[role="treegrid"] [role="row"][tabindex="0"]')?.focus(),
  );
}

const noSubjects = <NoSubjects />;

function NoSubjects() {
  return (
    <div className="alone">
      <EmptyState
        icon="designer"
        title="No subjects yet"
        actions={
          <Button variant="primary" icon="plus" onPress={() => useMapView.getState().edit({ kind: 'add', under: '' })}>
            Add subject
          </Button>
        }
      >
        A subject consists of tokens with dots between them, for example orders.{'{region}'}.created. Add one to start
        your map.
      </EmptyState>
    </div>
  );
}

/** Shown while a design opens, or if it cannot be opened. */
function OpeningDesign({ id, opening }: { id: string; opening: Opening }) {
  return (
    <div className={styles.main}>
      <ScreenBar title="Designer" />
      <div className="alone">
        {opening.at === 'failed' ? (
          <ErrorNote
            error={opening.error}
            actions={
              <Button size="sm" onPress={() => navigate(DESIGNS_PATH)}>
                Show all designs
              </Button>
            }
          />
        ) : (
          <div role="status" aria-label={`Loading ${id}`} className="grid gap-16">
            {Array.from({ length: 8 }, (_, i) => (
              <Skeleton key={i} width={`${70 - i * 5}%`} />
            ))}
          </div>
        )}
      </div>
    </div>
  );
}
