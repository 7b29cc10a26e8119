import { useMemo } from 'react';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { removeLines } from '#features/canvas/model/gesture/remove.ts';
import type { Design } from '#features/design/model/document.ts';
import { changeBetween } from '#features/design/model/edit/change.ts';
import { lineKey, rateText } from '#features/design/model/system/drawing.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { takeDifference, type ProgramComparison } from '#features/rollout/model/programs/compare-programs.ts';
import type { SeenUse } from '#features/rollout/model/programs/seen-uses.ts';
import { obstacleTo } from '#features/rollout/model/programs/take-use.ts';
import { describeUse, lineOfUse, type Use } from '#features/rollout/model/programs/uses.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { diffRows } from '#renderer/ui/diff/diff-rows.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { perform } from '../drawing/canvas-state.ts';
import type { Scene } from '../drawing/scene.ts';
import { usePrograms, useSameLines } from './programs-state.ts';
import styles from './Programs.module.css';

/** More differences of a kind than this are only counted, and more lines than this get no button on the canvas. */
const [MAX_LISTED, MAX_ON_CANVAS] = [12, 6];

/** Lists how the programs differ from the open design, each with the edit that ends the difference. */
export function Differences({ service }: { service?: string }) {
  const comparison = usePrograms((state) => state.shown?.comparison);
  const design = useDesign((state) => state.history?.design);
  if (!comparison || !design) return null;
  const isMeant = (use: Use): boolean => (service ?? use.service) === use.service;
  const [unplanned, unseen] = [comparison.unplanned.filter(isMeant), comparison.unseen.filter(isMeant)];
  const differing = unplanned.length + unseen.length;
  const hidden = Math.max(0, unplanned.length - MAX_LISTED) + Math.max(0, unseen.length - MAX_LISTED);
  const agreeing = service === undefined ? `${counted(comparison.agreeing, 'line agrees', 'lines agree')}, ` : '';
  const addAll = () =>
    take(
      'Add all that runs',
      design,
      unplanned.reduce((next, use) => takeDifference(next, use, comparison), design),
    );

  return (
    <Section
      title="Against the design"
      end={
        <span className="text-3 fs-11">
          {agreeing}
          {counted(differing, 'differs', 'differ')}
        </span>
      }
    >
      {unplanned.length > 1 && (
        <div className={styles.difference}>
          <Button size="sm" icon="plus" onPress={addAll}>
            Add all to design
          </Button>
        </div>
      )}
      {unplanned.slice(0, MAX_LISTED).map((use) => (
        <Unplanned key={describeUse(use)} design={design} use={use} comparison={comparison} />
      ))}
      {unseen.slice(0, MAX_LISTED).map((use) => (
        <div key={describeUse(use)} className={styles.difference}>
          <p className="line">
            <Icon name="eye" size={12} />
            <span className="breaks">Never seen: {describeUse(use)}.</span>
          </p>
          <Button size="sm" onPress={() => perform(removeLines(canvasOf(design), [lineOfUse(use)]))}>
            Remove from design
          </Button>
        </div>
      ))}
      {hidden > 0 && <p className="text-3 fs-12">And {count(hidden)} more.</p>}
    </Section>
  );
}

function Unplanned({ design, use, comparison }: { design: Design; use: SeenUse; comparison: ProgramComparison }) {
  // The edit that is shown is the one that is made, so it must not change with each new rate.
  const first = useSameLines({ use, comparison }, comparison.unplanned.map(describeUse).join());
  const next = useMemo(() => takeDifference(design, first.use, first.comparison), [design, first]);
  const rows = useMemo(
    () => diffRows(printDesign(design), printDesign(next)).rows.filter(({ kind }) => kind !== 'same'),
    [design, next],
  );
  const obstacle = obstacleTo(design, use);
  return (
    <div className={styles.difference}>
      <p className="line">
        <span className="text-late">
          <Icon name="warn" size={12} />
        </span>
        <span className="breaks">
          Not in the design: {describeUse(use)}. {obstacle}
        </span>
      </p>
      {obstacle === null && (
        <>
          <pre className={styles.edit} tabIndex={0} role="group" aria-label="The edit">
            {rows.map(({ before, after }, at) => [
              before && <del key={`${at} before`}>{`- ${before.text}`}</del>,
              after && <ins key={`${at} after`}>{`+ ${after.text}`}</ins>,
            ])}
          </pre>
          <Button size="sm" icon="plus" onPress={() => take(`Add: ${describeUse(use)}`, design, next)}>
            Add to design
          </Button>
        </>
      )}
    </div>
  );
}

/** A button on each line that runs outside the design. */
export function AddOnLines({ scene, comparison }: { scene: Scene; comparison: ProgramComparison }) {
  const { design } = scene.canvas;
  const links = scene.drawing.links.filter(({ isUnplanned }) => isUnplanned);
  if (links.length > MAX_ON_CANVAS) return null;
  return links.map(({ key, lines, label, middle }) => {
    const keys = new Set(lines.map(lineKey));
    const uses = comparison.unplanned.filter((use) => keys.has(lineKey(lineOfUse(use))));
    const what = uses.map(describeUse).join(', ');
    const add = () =>
      take(
        `Add: ${what}`,
        design,
        uses.reduce((next, use) => takeDifference(next, use, comparison), design),
      );
    const perSecond = uses.reduce((sum, { output }) => sum + (output?.perSecond ?? 0), 0);
    return (
      <div
        key={key}
        className={cx(styles.add, 'nopan')}
        style={{ left: middle.x, top: label ? middle.y - 6 : middle.y - 8 }}
      >
        {label ? (
          <>
            <span>
              <span className="mono">{label.text}</span> {rateText(perSecond)}
            </span>
            <Button size="sm" icon="plus" aria-label={`Add to design: ${what}`} onPress={add}>
              Add to design
            </Button>
          </>
        ) : (
          <IconButton icon="plus" size="sm" variant="outline" label={`Add to design: ${what}`} onPress={add} />
        )}
      </div>
    );
  });
}

function take(title: string, design: Design, next: Design): void {
  useDesign.getState().change(changeBetween(design, next, title));
  announce(title);
}
