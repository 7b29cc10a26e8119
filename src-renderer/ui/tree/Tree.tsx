import {
  useEffect,
  useEffectEvent,
  useId,
  useImperativeHandle,
  useRef,
  useState,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  type Ref,
} from 'react';
import { cx } from '../cx.ts';
import { Icon } from '../Icon.tsx';
import { useSize } from '../use-size.ts';
import { rowsInView, scrollFor } from './row-window.ts';
import styles from './Tree.module.css';

/** The properties of a row that the tree needs. */
export interface TreeRow {
  /** Stable identity. */
  id: string;
  /** The depth of the row, starting at 1. */
  level: number;
  /** The name of the row, also used for type-ahead. */
  name: string;
  /** Whether the branch is open; `null` for a leaf. */
  isOpen: boolean | null;
}

export interface TreeHandle {
  /** Puts the focus into the tree. */
  focus(): void;
}

interface TreeProps {
  label: string;
  /**
   * The number of rows that are not inside a collapsed branch. Rows are read one by one with `rowAt`, so a tree can
   * have millions.
   */
  count: number;
  rowAt: (index: number) => TreeRow | undefined;
  /** Returns the index of a row; -1 if it does not exist or is inside a collapsed branch. */
  indexOf: (id: string) => number;
  /** The id of the row from which the arrow keys move. */
  current: string | null;
  onCurrent: (id: string) => void;
  onToggle: (id: string, isOpen: boolean) => void;
  /** Called when the user presses Enter on a row or clicks it. */
  onActivate: (id: string) => void;
  isSelected: (id: string) => boolean;
  /**
   * Called on Space, on a click with Ctrl or Shift, and on Shift with an arrow key. With `how` set to `range`, the
   * caller should select all rows from the previously selected one to this one.
   */
  onSelect: (id: string, how: 'toggle' | 'range') => void;
  /**
   * Returns the index of the next row whose name begins with `text`, or -1. The search starts at `from` and wraps
   * around.
   */
  find: (text: string, from: number) => number;
  /** The content of a row. */
  children: (index: number) => ReactNode;
  onContextMenu?: (event: MouseEvent, id: string) => void;
  rowHeight?: number;
  handle?: Ref<TreeHandle>;
}

const TYPING_MS = 700;
const INDENT = 16;
const OVERSCAN = 8;

/**
 * A tree that renders only the rows in view (ARIA tree pattern). It has one tab stop. The arrow keys move between rows
 * and expand them, typing jumps to a matching row, and Space or Shift selects.
 * Rows are mounted and unmounted while scrolling. The focus therefore stays on the tree itself, and
 * `aria-activedescendant` names the current row.
 */
export function Tree(props: TreeProps) {
  const { label, count, rowAt, indexOf, current, onCurrent, onToggle, onActivate, isSelected, onSelect, find } = props;
  const { rowHeight = 26, children } = props;
  const prefix = useId();
  const [box, size] = useSize<HTMLDivElement>();
  const [scrollTop, setScrollTop] = useState(0);
  const typed = useRef({ text: '', at: 0 });
  useImperativeHandle(props.handle, () => ({ focus: () => box.current?.focus() }), [box]);

  const view = rowsInView({ count, rowHeight, height: size.height, scrollTop, overscan: OVERSCAN });
  const currentIndex = current === null ? -1 : indexOf(current);
  const at = currentIndex < 0 ? 0 : currentIndex;

  const show = (index: number) => {
    const to = scrollFor({ count, rowHeight, height: size.height, scrollTop: box.current?.scrollTop ?? 0 }, index);
    if (to !== null) box.current?.scrollTo({ top: to });
  };
  const isWhere = current !== null && currentIndex >= 0;
  // Scroll only when the user moves to another row, not when the current row shifts because rows were added above it.
  const reveal = useEffectEvent(() => {
    if (isWhere) show(currentIndex);
  });
  useEffect(() => reveal(), [current]);

  const go = (index: number, extend = false) => {
    const to = Math.max(0, Math.min(count - 1, index));
    const row = rowAt(to);
    if (row === undefined) return;
    onCurrent(row.id);
    show(to);
    if (extend) onSelect(row.id, 'range');
  };

  const onKeyDown = (event: KeyboardEvent) => {
    // Any non-character key, such as an arrow, resets the type-ahead text.
    if (event.key.length > 1) typed.current.text = '';
    const row = rowAt(at);
    const page = Math.max(1, Math.floor(size.height / rowHeight) - 1);
    const steps: Record<string, number> = {
      ArrowDown: currentIndex < 0 ? 0 : at + 1,
      ArrowUp: at - 1,
      PageDown: at + page,
      PageUp: at - page,
      Home: 0,
      End: count - 1,
    };
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
    if (event.key in steps && isPlain) go(steps[event.key] ?? 0, event.shiftKey);
    else if (row === undefined) return;
    else if (event.key === 'ArrowRight' && isPlain) {
      if (row.isOpen === false) onToggle(row.id, true);
      else if (row.isOpen === true) go(at + 1);
    } else if (event.key === 'ArrowLeft' && isPlain) {
      if (row.isOpen === true) onToggle(row.id, false);
      else go(parentOf(rowAt, at));
    } else if (event.key === 'Enter') onActivate(row.id);
    else if (event.key === ' ' && typed.current.text === '') onSelect(row.id, event.shiftKey ? 'range' : 'toggle');
    else if (event.key.length === 1 && isPlain) typeAhead(event.key, event.timeStamp);
    else return;
    event.preventDefault();
  };

  const typeAhead = (letter: string, now: number) => {
    const goesOn = now - typed.current.at < TYPING_MS;
    const text = goesOn ? typed.current.text + letter : letter;
    typed.current = { text, at: now };
    setTimeout(() => {
      if (typed.current.at === now) typed.current.text = '';
    }, TYPING_MS);
    // Typing the same letter again moves to the next row that begins with that letter.
    const same = [...text].every((item) => item === text[0]);
    const found = find(same && text.length > 1 ? (text[0] ?? '') : text, text.length === 1 || same ? at + 1 : at);
    if (found >= 0) go(found);
  };

  const onPress = (event: MouseEvent, row: TreeRow) => {
    onCurrent(row.id);
    if (event.ctrlKey || event.metaKey) onSelect(row.id, 'toggle');
    else if (event.shiftKey) onSelect(row.id, 'range');
    else if (row.isOpen === null) onActivate(row.id);
    else onToggle(row.id, !row.isOpen);
  };

  const indexes = Array.from({ length: view.end - view.first }, (_, i) => view.first + i);
  // Keep the focused row in the document even when it is scrolled out of view.
  if (isWhere && (currentIndex < view.first || currentIndex >= view.end)) indexes.push(currentIndex);

  return (
    <div
      ref={box}
      role="tree"
      aria-label={label}
      aria-multiselectable
      tabIndex={0}
      aria-activedescendant={isWhere ? `${prefix}${currentIndex}` : undefined}
      className={styles.tree}
      onKeyDown={onKeyDown}
      onScroll={(event) => setScrollTop(event.currentTarget.scrollTop)}
    >
      <div role="presentation" className="virtual-rows" style={{ height: view.totalHeight }}>
        {indexes.map((index) => {
          const row = rowAt(index);
          if (row === undefined) return null;
          return (
            <div
              key={row.id}
              id={`${prefix}${index}`}
              onContextMenu={(event) => {
                onCurrent(row.id);
                props.onContextMenu?.(event, row.id);
              }}
              role="treeitem"
              tabIndex={-1}
              aria-level={row.level}
              aria-selected={isSelected(row.id)}
              {...(row.isOpen === null ? {} : { 'aria-expanded': row.isOpen })}
              className={cx(styles.row, isSelected(row.id) && styles.selected, row.id === current && styles.current)}
              style={{
                height: rowHeight,
                transform: `translateY(${view.offset + (index - view.first) * rowHeight}px)`,
                paddingLeft: 14 + (row.level - 1) * INDENT,
              }}
              onClick={(event) => onPress(event, row)}
            >
              <Guides level={row.level} />
              {row.isOpen !== null && (
                <Icon name={row.isOpen ? 'chevron-down' : 'chevron-right'} size={12} className={styles.mark} />
              )}
              {row.isOpen === null && <span className={styles.mark} />}
              {children(index)}
            </div>
          );
        })}
      </div>
    </div>
  );
}

function Guides({ level }: { level: number }) {
  return Array.from({ length: level - 1 }, (_, i) => (
    <span key={i} className={styles.guide} style={{ left: 20 + i * INDENT }} aria-hidden="true" />
  ));
}

function parentOf(rowAt: (index: number) => TreeRow | undefined, from: number): number {
  const level = rowAt(from)?.level ?? 1;
  for (let index = from - 1; index >= 0; index -= 1) if ((rowAt(index)?.level ?? 1) < level) return index;
  return from;
}
