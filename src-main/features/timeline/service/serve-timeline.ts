import { serve } from '#platform/rpc/serve.ts';
import { timeline as timelinePart } from '../contract.ts';
import { timelineError } from '../model/errors.ts';
import type { Recorder } from './recorder.ts';
import type { TimelineStore } from './timeline-store.ts';

/** Serves the `timeline.*` commands and the feed of events. */
export function serveTimeline(recorder: Recorder, store: TimelineStore) {
  return serve(timelinePart, {
    'timeline.live': () => recorder.feed,
    'timeline.range': (range) => store.range(range),
    'timeline.event': ({ id }) => {
      const event = store.get(id);
      if (event === null) throw timelineError('event-unknown', { id });
      const cause = event.causeId === null ? null : store.get(event.causeId);
      return { event, cause, effects: store.effectsOf(id) };
    },
  });
}
