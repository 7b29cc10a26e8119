import { useEffect } from 'react';
import type { HostClient } from '#renderer/host/index.ts';
import { givenIn } from './given.ts';
import { openGiven } from './open-file.tsx';

/** Opens what the user pastes while no field has the focus. */
export function usePastedFiles(host: HostClient): void {
  useEffect(() => {
    const paste = (event: ClipboardEvent) => {
      const at = event.target;
      if (at instanceof Element && at.closest('input, textarea, [contenteditable], [role="dialog"]')) return;
      const given = event.clipboardData && givenIn(event.clipboardData);
      if (given) void openGiven(host, given);
    };
    document.addEventListener('paste', paste);
    return () => document.removeEventListener('paste', paste);
  }, [host]);
}
