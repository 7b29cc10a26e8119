import { groupElements } from '#features/canvas/model/arrange.ts';
import { describeLine } from '#features/canvas/model/gesture/lines.ts';
import { listed } from '#features/design/model/system/cards.ts';
import { legend, LEGEND } from '#features/design/model/system/draw.ts';
import type { Item } from '#features/design/model/system/drawing.ts';
import { THEMED } from '#features/design/model/system/palette.ts';
import { kindAndName, type System } from '#features/design/model/system/system.ts';
import { pathOfDesign } from '#renderer/features/design/designer-path.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { useLint } from '#renderer/features/design/lint/lint-store.ts';
import { shapeElement } from '#renderer/features/design/parts/shape-element.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { duplicate, removableLines, remove, rename } from '../drawing/commands.ts';
import { routeElementsOf, type Scene, type Selection } from '../drawing/scene.ts';
import { chosenIn } from '../drawing/use-inspected.ts';
import { GroupDialog } from './GroupDialog.tsx';
import type { Stopped } from './ImpactPanel.tsx';
import styles from './SystemView.module.css';

interface SystemFootProps {
  id: string;
  scene: Scene;
  system: System;
  selection: Selection;
  /** The legend's text for what the widths of the lines mean. */
  rates: string;
  onOpen: (part: Pick<Item, 'label' | 'holds'>) => void;
  onStop: (stopped: Stopped) => void;
}

/**
 * The footer of the system map. It shows the legend, or the actions for the selected boxes. Its height is the same for
 * both, so that selecting a box does not shift the map.
 */
export function SystemFoot({ id, scene, system, selection, rates, onOpen, onStop }: SystemFootProps) {
  const { design } = scene.canvas;
  const { items: chosen, links } = selection;
  const [first] = chosen;
  const removeButton = (
    <IconButton
      icon="trash"
      size="sm"
      variant="outline"
      label="Remove"
      keys="Del"
      onPress={() => remove(scene, selection)}
    />
  );
  if (first === undefined && links.length > 0) {
    return (
      <div className={styles.foot} role="group" aria-label="Selection">
        <span className={styles.about}>{listed(links.flatMap(removableLines).map(describeLine), 2)}</span>
        {removeButton}
      </div>
    );
  }
  if (first === undefined) {
    const buckets = system.stores.filter(({ kind }) => kind !== 'stream').length;
    const counts = [
      counted(system.services.length, 'service'),
      counted(system.subjects.length, 'subject'),
      counted(system.stores.length - buckets, 'stream'),
      ...(buckets > 0 ? [counted(buckets, 'bucket')] : []),
    ];
    return (
      <div className={styles.foot}>
        <svg className={styles.legend} height={LEGEND} role="group" aria-label="Legend">
          {shapeElement(legend(scene.drawing, 0, THEMED, rates), 0)}
        </svg>
        <span className="text-3">{counts.join(', ')}</span>
        <LintCount id={id} />
      </div>
    );
  }
  const holds = [...new Set(chosen.flatMap(routeElementsOf))];
  const label = listed([...new Set(chosen.map((item) => item.label))], 3);
  const areAll = (...kinds: string[]): boolean => holds.every((element) => kinds.includes(kindAndName(element)[0]));
  const grouped = new Set(Object.values(design.map?.groups ?? {}).flat());
  const inspected = chosenIn(design, selection);
  const edit = () => {
    useDesign.getState().choose(inspected);
    useView.getState().showInspector(true);
  };
  return (
    <div className={styles.foot} role="group" aria-label="Selection">
      <span className={styles.about}>{chosen.length === 1 ? first.title : label}</span>
      <Button size="sm" icon="search" onPress={() => onOpen({ label, holds })}>
        Zoom in
      </Button>
      {areAll('service', 'stream') && (
        <Button size="sm" icon="power" onPress={() => onStop({ label, elements: holds })}>
          {holds.length === 1 ? 'If it stops' : 'If they stop'}
        </Button>
      )}
      {areAll('service', 'domain') && (
        <Button
          size="sm"
          onPress={() => openDialog((close) => <GroupDialog design={design} elements={holds} onClose={close} />)}
        >
          Group …
        </Button>
      )}
      {holds.some((element) => grouped.has(element)) && (
        <Button size="sm" onPress={() => useDesign.getState().change(groupElements(design, holds, null))}>
          Ungroup
        </Button>
      )}
      {inspected && (
        <>
          <Button size="sm" onPress={() => rename(selection)}>
            Rename
          </Button>
          <Button size="sm" icon="edit" onPress={edit}>
            Edit
          </Button>
        </>
      )}
      <IconButton
        icon="copy"
        size="sm"
        variant="outline"
        label="Duplicate"
        keys="Ctrl D"
        onPress={() => duplicate(scene, selection)}
      />
      {removeButton}
    </div>
  );
}

/**
 * The button that shows the number of lint errors and warnings. It opens the Table view, which lists all of them,
 * including those that the canvas cannot show on a box.
 */
function LintCount({ id }: { id: string }) {
  const { error = 0, warning = 0 } = useLint((state) => state.report?.counts) ?? {};
  if (error + warning === 0) return null;
  return (
    <Button
      size="sm"
      variant="quiet"
      icon={error > 0 ? 'error' : 'warn'}
      onPress={() => navigate(pathOfDesign(id, 'table'))}
    >
      {[error > 0 && counted(error, 'error'), warning > 0 && counted(warning, 'warning')].filter(Boolean).join(', ')}
    </Button>
  );
}
