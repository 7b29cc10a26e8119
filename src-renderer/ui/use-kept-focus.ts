import { useState } from 'react';
import type { ButtonProps } from 'react-aria-components/Button';

/**
 * Keeps the focus on a button that becomes disabled when pressed, such as Save. A disabled element loses the focus and
 * gets no key events, so Esc would no longer close the surrounding menu. To avoid that, the button is not really
 * disabled while it has the focus; it only ignores presses.
 */
export function useKeptFocus({ isDisabled = false, isPending = false, onFocusChange }: ButtonProps) {
  const [isFocused, setFocused] = useState(false);
  const isOff = isDisabled && isFocused;
  return {
    /** Whether the button should look disabled although it is still focusable. */
    isOff,
    props: {
      isDisabled: isDisabled && !isFocused,
      isPending: isPending || isOff,
      onFocusChange: (isNow: boolean) => {
        setFocused(isNow);
        onFocusChange?.(isNow);
      },
    },
  };
}
