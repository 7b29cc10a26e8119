import type { FocusEvent, ReactNode } from 'react';
import { ToggleButton } from 'react-aria-components/ToggleButton';
import { ToggleButtonGroup } from 'react-aria-components/ToggleButtonGroup';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import styles from './Segmented.module.css';

interface SegmentedProps<T extends string> {
  label: string;
  options: readonly { id: T; label: ReactNode; icon?: IconName; isDisabled?: boolean }[];
  /** `null`: nothing is chosen yet. */
  value: T | null;
  onChange: (value: T) => void;
  size?: 'sm' | 'md';
  isDisabled?: boolean;
  className?: string | undefined;
}

/**
 * A segmented control: a choice between a few options that are all visible. It has one tab stop, at the chosen option.
 * The arrow keys move the focus, and Space chooses the focused option.
 */
export function Segmented<T extends string>({
  label,
  options,
  value,
  onChange,
  size = 'md',
  isDisabled = false,
  className,
}: SegmentedProps<T>) {
  return (
    <ToggleButtonGroup
      aria-label={label}
      selectionMode="single"
      disallowEmptySelection
      isDisabled={isDisabled}
      selectedKeys={value === null ? [] : [value]}
      onSelectionChange={(keys) => {
        const chosen = options.find((option) => keys.has(option.id));
        if (chosen) onChange(chosen.id);
      }}
      className={cx(styles.group, size === 'sm' && styles.sm, className)}
    >
      {options.map((option) => (
        <ToggleButton
          key={option.id}
          id={option.id}
          isDisabled={option.isDisabled ?? false}
          className={cx(styles.option)}
          onFocus={enterAtChosen}
        >
          {option.icon && <Icon name={option.icon} size={12} />}
          {option.label}
        </ToggleButton>
      ))}
    </ToggleButtonGroup>
  );
}

/**
 * When the user tabs into the group, moves the focus to the chosen option. The focus would otherwise land on the first
 * option, where Enter would change the choice.
 */
function enterAtChosen({ target, relatedTarget }: FocusEvent): void {
  const group = target.parentElement;
  // Detect focus by keyboard. `:focus-visible` alone also matches a click that follows typing, so exclude a hovered
  // option.
  const isByKeys = relatedTarget !== null && target.matches(':focus-visible:not(:hover)');
  if (group === null || !isByKeys || group.contains(relatedTarget)) return;
  group.querySelector<HTMLElement>('[aria-checked="true"]')?.focus();
}
