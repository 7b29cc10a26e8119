import type { PublishDraft, PublishCheckContext } from '#features/message/model/publish-draft.ts';
import { useAnswer, useTopicPart } from '#renderer/host/index.ts';

/**
 * A body with more characters than this is checked against the server's current `max_payload`. Shorter bodies are below
 * any usual limit.
 */
const LARGE_CHARACTERS = 48_000;
const UNKNOWN: PublishCheckContext = { maxPayload: null, version: null };

/**
 * Returns the server's `max_payload` and version, which are needed to validate a message. While the body is large, they
 * are requested again after each edit, because `max_payload` may have changed.
 */
export function useCheckContext({ body }: PublishDraft): PublishCheckContext {
  const version = useTopicPart('lab.snapshot', null, (lab) => lab?.program?.version ?? null);
  const bytes = body.length > LARGE_CHARACTERS ? body.length : 0;
  return useAnswer('publish.place', { bytes }, { again: version, quietMs: bytes > 0 ? 200 : 0 }).answer ?? UNKNOWN;
}
