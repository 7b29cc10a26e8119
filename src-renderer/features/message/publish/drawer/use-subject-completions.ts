import { useEffect, useState } from 'react';
import { completeSubject } from '#basics/subject/complete.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { inSlot, type Completion } from '#renderer/state/slots.tsx';

/** The debounce delay before the request to the host. */
const STILL_MS = 120;
const MAX_COMPLETIONS = 40;
/** Maximum number of streams that are queried for the subjects of their messages. */
const MAX_STREAMS = 5;

/**
 * Suggests subjects that begin with the typed text. They come from earlier publishes, from the streams' messages and
 * subject patterns, and from designs.
 */
export function useSubjectCompletions(typed: string, streams: readonly StreamSummary[]): readonly Completion[] {
  const host = useHost();
  const [asked, setAsked] = useState<readonly Completion[]>([]);
  const published = useTopic('publish.saved', null)?.history ?? [];
  const within = withinOf(typed);
  const taking = streams
    .filter(({ subjects }) => subjects.some((pattern) => subjectsCollide(within, pattern)))
    .slice(0, MAX_STREAMS)
    .map(({ name }) => name)
    .join(' ');
  useEffect(() => {
    let isWanted = true;
    const timer = setTimeout(() => {
      const names = taking === '' ? [] : taking.split(' ');
      // Use `allSettled`, so that the other sources still give suggestions if one fails.
      void Promise.allSettled([
        ...names.map((name) => storedIn(host, name, within)),
        inSlot('subject.complete')?.(host, typed) ?? Promise.resolve([]),
      ]).then((found) => {
        if (isWanted) setAsked(found.flatMap((result) => (result.status === 'fulfilled' ? result.value : [])));
      });
    }, STILL_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [host, typed, within, taking]);
  const before = published.map(({ draft }) => ({ subject: draft.subject, from: 'published before' }));
  const possible = streams.flatMap(({ name, subjects }) =>
    subjects.flatMap((pattern) => completeSubject(typed, pattern).map((subject) => ({ subject, from: name }))),
  );
  const fitting = [...before, ...asked, ...possible].filter(
    ({ subject }) => subject.startsWith(typed) && subject !== typed,
  );
  return [...new Map(fitting.toReversed().map((completion) => [completion.subject, completion])).values()]
    .toReversed()
    .slice(0, MAX_COMPLETIONS);
}

/** Returns a filter for all subjects that continue the complete tokens typed so far: `orders.>` for `orders.e`. */
function withinOf(typed: string): string {
  return `${typed.slice(0, typed.lastIndexOf('.') + 1)}>`;
}

async function storedIn(host: HostClient, name: string, filter: string): Promise<Completion[]> {
  const { subjects } = await host.call('stream.subjects', { name, filter, limit: MAX_COMPLETIONS });
  return subjects.map(({ subject }) => ({ subject, from: name }));
}
