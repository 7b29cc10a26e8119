import { useEffect, useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import { streamError } from '#features/stream/model/errors.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { useUnsaved } from '#renderer/ui/unsaved.ts';
import { rebased, sameValue, type Config } from '../config-draft.ts';
import { createDraft } from '../draft-store.ts';

/**
 * Holds the form's draft for editing an existing stream or consumer. The draft starts as the configuration on the
 * server, and follows other clients' changes to fields that the user has not edited. `reload` tries again if it could not
 * be read. `merged` reads it again, and puts the edits on top.
 *
 * @param first the step that the form begins with
 */
export function useEdit<K extends 'stream.get' | 'consumer.get', Step extends string>(
  read: K,
  input: InputOf<K>,
  first: Step,
) {
  const host = useHost();
  const [useDraft] = useState(() => createDraft<Step>(first));
  const [detail, setDetail] = useState<OutputOf<K> | null>(null);
  const [reads, setReads] = useState(0);
  const { isBusy, error, setError, run } = useWork(read.replace('get', 'update'));
  const isChanged = useDraft(({ config, base }) => !sameValue(config, base));
  useUnsaved(isChanged && { name: `The changes of the ${read === 'stream.get' ? 'stream' : 'consumer'}` });
  const key = JSON.stringify(input);
  const version = useTopic(
    'stream.configVersion',
    'stream' in input ? { name: input.stream, consumer: input.name } : { name: input.name, consumer: null },
  );
  useEffect(() => {
    let isWanted = true;
    host.call(read, JSON.parse(key) as InputOf<K>).then(
      (found) => {
        if (!isWanted) return;
        setDetail(found);
        const draft = useDraft.getState();
        if (!draft.hasBegun) {
          setError(null);
          draft.begin({ config: found.config, base: found.config });
        } else if (!sameValue(draft.base, found.config)) {
          const { config, clashes } = rebased(draft, found.config);
          // After a clash the old base stays, so that `merged` finds and reports it.
          if (clashes.length === 0) useDraft.setState({ config, base: found.config });
        }
      },
      (thrown: unknown) => isWanted && !useDraft.getState().hasBegun && setError(toErrorData(thrown, read)),
    );
    return () => {
      isWanted = false;
    };
  }, [host, read, key, useDraft, reads, version, setError]);
  /** @throws JetlabError `changed-meanwhile` if somebody has given an edited field another value. The draft then has both */
  const merged = async (): Promise<{ now: OutputOf<K>; config: Config }> => {
    const now: OutputOf<K> = await host.call(read, input);
    const { config, clashes } = rebased(useDraft.getState(), now.config);
    setDetail(now);
    useDraft.setState({ config, base: now.config });
    if (clashes.length > 0) throw streamError('changed-meanwhile', { what: input.name, fields: clashes });
    return { now, config };
  };
  return { useDraft, detail, merged, isBusy, error, run, reload: () => setReads(reads + 1) };
}
