import { useLayoutEffect } from 'react';

/**
 * Sets a `data-` attribute on the root element while `isOn` is true. The style sheets of other components use it to
 * make space or hide content.
 */
export function useRootMark(name: `data-${string}`, isOn: boolean): void {
  useLayoutEffect(() => {
    if (!isOn) return undefined;
    document.documentElement.toggleAttribute(name, true);
    return () => document.documentElement.removeAttribute(name);
  }, [name, isOn]);
}
