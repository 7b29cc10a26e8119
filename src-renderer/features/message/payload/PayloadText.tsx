import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useMemo, useRef, useState } from 'react';
import { visibleParts } from '#basics/text/visible-text.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { linesOf, piecesOf, unfolded, withFolds, type PayloadLine } from './payload-lines.ts';
import styles from './PayloadText.module.css';

interface PayloadTextProps {
  label: string;
  text: string;
  /** `values` has syntax highlighting and folding. `text` has neither, and `hex` also has no line numbers. */
  variant: 'values' | 'text' | 'hex';
  /** The search text in lower case; empty for none. */
  search: string;
  /** The highlighted row, which is scrolled into view when it changes. */
  current: number | null;
}

const ROW = 18;

/**
 * Displays a payload's text of any length, by rendering only the lines in view. Invisible characters are made visible.
 */
export function PayloadText({ label, text, variant, search, current }: PayloadTextProps) {
  const body = useRef<HTMLDivElement>(null);
  const lines = useMemo(() => (variant === 'values' ? withFolds(linesOf(text)) : linesOf(text)), [text, variant]);
  const [fold, setFold] = useState<{ of: readonly PayloadLine[]; rows: ReadonlySet<number> }>({
    of: lines,
    rows: NONE,
  });
  const folded = useMemo(() => openFor(current, lines, fold.of === lines ? fold.rows : NONE), [current, lines, fold]);
  const shown = useMemo(() => unfolded(lines, folded), [lines, folded]);
  const virtual = useVirtualizer({
    count: shown.length,
    getScrollElement: () => body.current,
    estimateSize: () => ROW,
    overscan: 12,
  });
  useEffect(() => {
    if (current !== null) virtual.scrollToIndex(shown.indexOf(current), { align: 'center' });
    // `virtual` is always the same object, so this dependency never reruns the effect.
  }, [current, shown, virtual]);
  const toggle = (row: number) => {
    const rows = new Set(folded);
    if (!rows.delete(row)) rows.add(row);
    setFold({ of: lines, rows });
  };
  return (
    <div ref={body} className={cx(styles.text, styles[variant])} role="region" aria-label={label} tabIndex={0}>
      <div className="virtual-rows" style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map((item) => {
          const row = shown[item.index] ?? 0;
          const line = lines[row];
          return (
            line && (
              <div
                key={item.key}
                ref={virtual.measureElement}
                data-index={item.index}
                className={cx(styles.line, row === current && styles.current)}
                style={{ transform: `translateY(${item.start}px)` }}
              >
                {variant !== 'hex' && (
                  <span className={styles.gutter}>
                    {line.foldEnd !== undefined && (
                      <button
                        type="button"
                        className={styles.fold}
                        aria-expanded={!folded.has(row)}
                        aria-label={`Block at line ${line.number}`}
                        onClick={() => toggle(row)}
                      >
                        <Icon name={folded.has(row) ? 'chevron-right' : 'chevron-down'} size={12} />
                      </button>
                    )}
                    <span aria-hidden="true">{line.number || ''}</span>
                  </span>
                )}
                <span className={styles.words}>
                  <Pieces line={line} variant={variant} search={search} />
                  {folded.has(row) && <Folded line={line} end={lines[line.foldEnd ?? 0]} />}
                </span>
              </div>
            )
          );
        })}
      </div>
    </div>
  );
}

const NONE: ReadonlySet<number> = new Set();

/** Returns the folded rows, minus any fold that would hide `row`. */
function openFor(row: number | null, lines: readonly PayloadLine[], folded: ReadonlySet<number>): ReadonlySet<number> {
  if (row === null) return folded;
  const hides = [...folded].filter((item) => item < row && row <= (lines[item]?.foldEnd ?? 0));
  return hides.length === 0 ? folded : new Set([...folded].filter((item) => !hides.includes(item)));
}

function Folded({ line, end }: { line: PayloadLine; end: PayloadLine | undefined }) {
  const isList = line.text.endsWith('[');
  return (
    <>
      <span className="text-3"> {counted(line.foldCount ?? 0, isList ? 'item' : 'field')} </span>
      {end?.text.trim()}
    </>
  );
}

function Pieces({
  line,
  variant,
  search,
}: {
  line: PayloadLine;
  variant: PayloadTextProps['variant'];
  search: string;
}) {
  return piecesOf(line.text, variant === 'values', search).map((piece, index) => {
    const words = visibleParts(piece.text).some((part) => part.kind === 'hidden') ? (
      <SafeText text={piece.text} />
    ) : (
      piece.text
    );
    const className = cx(piece.kind !== 'plain' && styles[piece.kind]);
    if (piece.isMatch) {
      return (
        <mark key={index} className={className}>
          {words}
        </mark>
      );
    }
    return (
      <span key={index} className={className}>
        {words}
      </span>
    );
  });
}
