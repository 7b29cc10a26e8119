import type { KeyboardEvent } from 'react';
import { count } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import styles from './PayloadView.module.css';

interface FindBarProps {
  text: string;
  /** The 0-based index of the current match, among the `total` lines that match. */
  at: number;
  total: number;
  /** Whether only a part of the payload is loaded, so that the search covers only that part. */
  isPart: boolean;
  onText: (text: string) => void;
  onStep: (step: 1 | -1) => void;
  onClose: () => void;
}

/**
 * Finds text in the payload. Enter goes to the next match, Shift+Enter to the previous match, and Esc closes the bar.
 */
export function FindBar({ text, at, total, isPart, onText, onStep, onClose }: FindBarProps) {
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') onStep(event.shiftKey ? -1 : 1);
    else if (event.key === 'Escape') onClose();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const words = text === '' ? '' : total === 0 ? 'Not found' : `${count(at + 1)} of ${count(total)} lines`;
  return (
    <div className={styles.find}>
      <Input
        aria-label="Find in payload"
        icon="search"
        mono
        size="sm"
        autoFocus
        value={text}
        onChange={onText}
        onKeyDown={onKeyDown}
      />
      <span className={styles.found} role="status">
        {words}
        {isPart && text !== '' && ' of the part shown'}
      </span>
      <IconButton
        icon="chevron-up"
        label="Previous match"
        size="sm"
        isDisabled={total === 0}
        onPress={() => onStep(-1)}
      />
      <IconButton icon="chevron-down" label="Next match" size="sm" isDisabled={total === 0} onPress={() => onStep(1)} />
      <IconButton icon="close" label="Close find" size="sm" onPress={onClose} />
    </div>
  );
}
