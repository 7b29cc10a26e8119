import { memo, useCallback, useEffect, useRef, type KeyboardEvent } from 'react';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { pathOfDesign } from '../designer-path.ts';
import { chosenOf } from '../document/chosen-of.ts';
import { useDesign } from '../document/design-state.ts';
import { useScroll } from '../parts/use-scroll.ts';
import { applyFix, applySafeFixes, useLint } from './lint-store.ts';
import { useLintView } from './lint-view.ts';
import styles from './LintPanel.module.css';
import type { PlainViolation } from './plain-violation.ts';
import { VIOLATION_HEIGHT, ViolationRow } from './ViolationRow.tsx';

const MAX_SHOWN = 100;
const OVERSCAN = 4;

/**
 * The panel that lists the open design's lint violations, with their quick fixes. Errors can prevent the design from
 * being applied.
 */
export const LintPanel = memo(function LintPanel() {
  const { report, isBehind } = useLint();
  const id = useDesign((state) => state.id);
  const textProblems = useDesign((state) => state.textProblems);
  const { isOpen, at, setOpen, goTo } = useLintView();
  const shown = report?.violations.slice(0, MAX_SHOWN) ?? [];
  const current = Math.min(at, Math.max(0, shown.length - 1));
  const onChoose = useCallback(
    (index: number, violation: PlainViolation) => {
      goTo(index);
      choose(violation);
    },
    [goTo],
  );

  const counts = report?.counts;
  return (
    <section className={styles.panel} aria-label="Lint">
      <header className={styles.head}>
        <h2>Lint</h2>
        {!report && <span className="text-3 fs-11">checking</span>}
        {counts && counts.error > 0 && (
          <Chip kind="down" icon="error">
            {counted(counts.error, 'error')}
          </Chip>
        )}
        {counts && counts.warning > 0 && (
          <Chip kind="late" icon="warn">
            {counted(counts.warning, 'warning')}
          </Chip>
        )}
        {counts && counts.note > 0 && <Chip kind="plain">{counted(counts.note, 'note')}</Chip>}
        {counts && counts.error + counts.warning + counts.note === 0 && textProblems === 0 && (
          <span className="inline gap-6 text-ok fs-12">
            <Icon name="check" size={14} />
            No problems found
          </span>
        )}
        {textProblems > 0 && id !== null && (
          <Button size="sm" variant="quiet" icon="warn" onPress={() => navigate(pathOfDesign(id, 'text'))}>
            {`${counted(textProblems, 'problem')} in the text`}
          </Button>
        )}
        {report && isBehind && <span className="text-3 fs-11">checking again</span>}
        <span className={styles.end}>
          {report && report.blocking > 0 && (
            <span className="text-3 fs-11">Fix all errors before you apply the plan</span>
          )}
          {report && report.safeFixes > 0 && (
            <Button size="sm" icon="fix" onPress={() => void applySafeFixes()}>
              Apply safe fixes ({report.safeFixes})
            </Button>
          )}
          <IconButton
            icon={isOpen ? 'chevron-down' : 'chevron-up'}
            size="sm"
            label={isOpen ? 'Close lint' : 'Open lint'}
            onPress={() => setOpen(!isOpen)}
          />
        </span>
      </header>
      {isOpen && report && shown.length > 0 && (
        <Violations
          shown={shown}
          current={current}
          count={report.counts.error + report.counts.warning + report.counts.note}
          hasMore={report.violations.length > MAX_SHOWN}
          goTo={goTo}
          onChoose={onChoose}
        />
      )}
    </section>
  );
});

interface ViolationsProps {
  shown: readonly PlainViolation[];
  /** The index of the violation that has the tab stop. */
  current: number;
  count: number;
  hasMore: boolean;
  goTo: (at: number) => void;
  onChoose: (index: number, violation: PlainViolation) => void;
}

/** The list of violations. It renders only the rows in view and the row that has the tab stop. */
function Violations({ shown, current, count, hasMore, goTo, onChoose }: ViolationsProps) {
  const list = useRef<HTMLDivElement>(null);
  /** Whether the next render should focus the current row. */
  const wantsFocus = useRef(false);
  const { top, height } = useScroll(list);
  const first = Math.floor(top / VIOLATION_HEIGHT) - OVERSCAN;
  const last = Math.ceil((top + height) / VIOLATION_HEIGHT) + OVERSCAN;
  useEffect(() => {
    if (!wantsFocus.current) return;
    wantsFocus.current = false;
    list.current?.querySelector<HTMLElement>(`[data-at="${current}"]`)?.focus();
  });
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!(event.target instanceof HTMLElement) || event.target.getAttribute('role') !== 'row') return;
    const violation = shown[current];
    const steps: Record<string, number> = {
      ArrowDown: current + 1,
      ArrowUp: current - 1,
      Home: 0,
      End: shown.length - 1,
    };
    if (event.key in steps) {
      wantsFocus.current = true;
      goTo(Math.max(0, Math.min(shown.length - 1, steps[event.key] ?? 0)));
    } else if (event.key === 'Enter' && violation) choose(violation);
    else if (event.key === ' ' && violation && violation.fixes.length > 0) void applyFix(violation);
    else return;
    event.preventDefault();
  };
  return (
    <div
      className={styles.list}
      ref={list}
      role="grid"
      tabIndex={-1}
      aria-label="Violations"
      data-grid="violations"
      aria-rowcount={count}
      onKeyDown={onKeyDown}
    >
      <div role="rowgroup" className="virtual-rows" style={{ height: shown.length * VIOLATION_HEIGHT }}>
        {shown.map((violation, i) =>
          i === current || (i >= first && i <= last) ? (
            <ViolationRow
              key={`${violation.rule} ${JSON.stringify(violation.target)} ${i}`}
              violation={violation}
              index={i}
              isCurrent={i === current}
              onChoose={onChoose}
            />
          ) : null,
        )}
      </div>
      {hasMore && (
        <p className={styles.more}>This list shows the first {MAX_SHOWN} violations. Fix some to see the next ones.</p>
      )}
    </div>
  );
}

/** Selects the part of the design that a violation is about. */
function choose({ target }: PlainViolation): void {
  const { choose: show } = useDesign.getState();
  const chosen = chosenOf(target);
  if (chosen) show(chosen);
}
