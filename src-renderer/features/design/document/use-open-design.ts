import { useEffect, useState } from 'react';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { useConnection, useHost } from '#renderer/host/index.ts';
import { useDesign } from './design-state.ts';
import { openDesign } from './open-design.ts';

export type Opening = { at: 'reading' } | { at: 'failed'; error: ErrorData } | { at: 'open' };

/** Opens a design of the workspace, and says how far that has come. */
export function useOpenDesign(id: string): Opening {
  const host = useHost();
  const [opening, setOpening] = useState<Opening>(() => ({ at: useDesign.getState().id === id ? 'open' : 'reading' }));
  // Tries again when the connection is back.
  const isConnected = useConnection().at === 'open';
  useEffect(() => {
    let isWanted = true;
    if (!isConnected || useDesign.getState().id === id) return undefined;
    void openDesign(host, id, () => isWanted)
      .then(() => isWanted && setOpening({ at: 'open' }))
      .catch((thrown: unknown) => {
        const error = thrown instanceof JetlabError ? thrown.toData() : toErrorData(thrown, 'design.read');
        if (isWanted) setOpening({ at: 'failed', error });
      });
    return () => {
      isWanted = false;
    };
  }, [host, id, isConnected]);
  return opening;
}
