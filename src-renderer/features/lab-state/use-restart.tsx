import { useState, type ReactNode } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { CommandName, InputOf, OutputOf } from '#features/contracts.ts';
import { useHost, useWork } from '#renderer/host/index.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';

/** The commands that can restart servers. */
type Restarting = { [K in CommandName]: 'acceptsLoss' extends keyof InputOf<K> ? K : never }[CommandName];

const TITLE = 'Restart all the same';

/**
 * Like `useCall`, for a command that can restart servers. The host carries the streams in memory over, and refuses if
 * it cannot. `question` then names the loss, and `call` goes on if the user accepts it.
 */
export function useRestart<K extends Restarting>(name: K) {
  const host = useHost();
  const { isBusy, error, run } = useWork(name);
  const [question, setQuestion] = useState<ReactNode>(null);
  const ask = (loss: string): Promise<boolean> =>
    new Promise<boolean>((answer) =>
      setQuestion(
        <ConfirmDialog
          title={TITLE}
          icon="restart"
          word="stop"
          confirmLabel={TITLE}
          onConfirm={async () => answer(true)}
          explain={(thrown) => toErrorData(thrown, name)}
          onClose={() => answer(false)}
        >
          <p>{loss} You cannot undo this.</p>
        </ConfirmDialog>,
      ),
    ).finally(() => setQuestion(null));
  const call = (input: InputOf<K>): Promise<OutputOf<K> | undefined> =>
    run(() =>
      host.call(name, input).catch(async (thrown: unknown) => {
        if (!isJetlabError(thrown, 'restart-loses-data')) throw thrown;
        return (await ask(thrown.details.loss)) ? host.call(name, { ...input, acceptsLoss: true }) : undefined;
      }),
    );
  return { call, isBusy, error, question };
}
