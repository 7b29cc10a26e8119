import { useEffect, useEffectEvent, useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import { streamError } from '#features/stream/model/errors.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { useUnsaved } from '#renderer/ui/unsaved.ts';
import { rebased, sameValue, type Config } from '../config-draft.ts';
import { createDraft } from '../draft-store.ts';

/**
 * Holds the form's draft for editing an existing stream or consumer. The draft starts as the configuration on the
 * server, and follows other clients' changes. `reload` tries again if it could not be read. `merged` reads it again,
 * and puts the edits on top.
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
  /** Returns an error too, if somebody has given an edited field another value. The draft then has both values. */
  const putEditsOn = (now: OutputOf<K>) => {
    const { config, clashes } = rebased(useDraft.getState(), now.config);
    useDraft.setState({ config, base: now.config });
    const clash = clashes.length === 0 ? null : streamError('changed-meanwhile', { what: input.name, fields: clashes });
    return { config, clash };
  };
  const follow = useEffectEvent((found: OutputOf<K>) => {
    setDetail(found);
    const { hasBegun, base, begin } = useDraft.getState();
    if (!hasBegun) {
      setError(null);
      begin({ config: found.config, base: found.config });
    } else if (!isBusy && !sameValue(base, found.config)) {
      const { clash } = putEditsOn(found);
      if (clash) setError(clash.toData());
    }
  });
  useEffect(() => {
    let isWanted = true;
    host.call(read, JSON.parse(key) as InputOf<K>).then(
      (found) => isWanted && follow(found),
      (thrown: unknown) => isWanted && !useDraft.getState().hasBegun && setError(toErrorData(thrown, read)),
    );
    return () => {
      isWanted = false;
    };
  }, [host, read, key, useDraft, reads, version, setError]);
  /** @throws JetlabError `changed-meanwhile` */
  const merged = async (): Promise<{ now: OutputOf<K>; config: Config }> => {
    const now: OutputOf<K> = await host.call(read, input);
    setDetail(now);
    const { config, clash } = putEditsOn(now);
    if (clash) throw clash;
    return { now, config };
  };
  return { useDraft, detail, merged, isBusy, error, run, reload: () => setReads(reads + 1) };
}
