import type { KeyboardEvent, RefObject } from 'react';
import { count, counted } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import type { Found } from './find.ts';
import styles from './MapView.module.css';

interface MapToolbarProps {
  query: string;
  found: Found | null;
  /** The position of the selected search match among all matches, counted from 1; 0 if none is selected. */
  at: number;
  subjects: number;
  input: RefObject<HTMLInputElement | null>;
  onQuery: (query: string) => void;
  onStep: (step: 1 | -1) => void;
  onLeave: () => void;
  onFit: () => void;
  onUnfold: () => void;
  onZoom: (step: 1 | -1) => void;
}

/** Controls to find, fold and zoom, shown over the header of the map. */
export function MapToolbar({
  query,
  found,
  at,
  subjects,
  input,
  onQuery,
  onStep,
  onLeave,
  onFit,
  onUnfold,
  onZoom,
}: MapToolbarProps) {
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') onStep(event.shiftKey ? -1 : 1);
    else if (event.key === 'ArrowDown') onLeave();
    else if (event.key === 'Escape') {
      onQuery('');
      onLeave();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div className={styles.toolbar} role="toolbar" aria-label="Map">
      <Input
        ref={input}
        type="search"
        size="sm"
        mono
        icon="search"
        aria-label="Find tokens"
        placeholder="Find a token"
        value={query}
        onChange={onQuery}
        onKeyDown={onKeyDown}
        className={styles.find}
        unit={found && <span role="status">{formatFound(found, at)}</span>}
      />
      <IconButton icon="target" size="sm" label="Fit to window" keys="0" onPress={onFit} />
      <IconButton icon="minus" size="sm" label="Smaller rows" keys="-" onPress={() => onZoom(-1)} />
      <IconButton icon="plus" size="sm" label="Larger rows" keys="+" onPress={() => onZoom(1)} />
      <IconButton icon="tree" size="sm" label="Expand all" keys="*" onPress={onUnfold} />
      {!found && <span className={styles.count}>{counted(subjects, 'subject')}</span>}
    </div>
  );
}

function formatFound(found: Found, at: number): string {
  const all = `${count(found.nodes.length)}${found.isMore ? '+' : ''}`;
  return found.nodes.length === 0 ? 'none' : at > 0 ? `${count(at)} of ${all}` : all;
}
