import { useEffect } from 'react';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { saveWith } from '#renderer/ui/save-file.ts';

/** Lets the desktop app ask where a file goes, and write it. */
export function useSaveDialog(host: HostClient): void {
  useEffect(() => {
    if (window.jetlab === undefined) return undefined;
    saveWith({
      choose: async (name) => (await host.call('window.saveAs', { name }))?.path ?? null,
      async write(path, pieces) {
        try {
          for await (const piece of pieces)
            await host.call('window.write', { path, base64: base64Of(piece), after: 'more' });
        } catch (error) {
          await host.call('window.write', { path, base64: '', after: 'discard' });
          throw error;
        }
        await host.call('window.write', { path, base64: '', after: 'keep' });
      },
      showInFolder: (path) => void callOrToast('window.showInFolder', host.call('window.showInFolder', { path })),
    });
    return () => saveWith(null);
  }, [host]);
}
