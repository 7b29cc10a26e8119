import { expect, test } from 'vitest';
import { sampleEvent } from '#broker/cluster/lab/model/testing/samples.ts';
import type { EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { captionAt, firstSentence, nextCaption, readingMs } from './caption.ts';

let id = 0;
function event(kind: EventKind, at: number, text: string, more: Partial<TimelineEvent> = {}): TimelineEvent {
  return sampleEvent({ id: ++id, lane: 'actions', kind, at, title: kind, text, ...more });
}

test('shows the first sentence of the most important event', () => {
  const events = [
    event('stream.create', 1_000, 'Stream A was created by you.'),
    event('node.kill', 1_100, 'n1 was killed with SIGKILL by you.'),
    event('stream.update', 1_200, 'Stream A was changed by you.'),
  ];

  expect(nextCaption(null, events, 1_300)?.text).toBe('n1 was killed with SIGKILL by you.');
});

test('shows a caption long enough to read it, then the next event', () => {
  const kill = event('node.kill', 1_000, 'n1 was killed with SIGKILL by you.');
  const elected = event('leader.elected', 1_900, 'n3 leads ORDERS. Elected 0.9 s after n1 was killed.');
  const shown = nextCaption(null, [kill], 1_000)!;

  const soon = nextCaption(shown, [kill, elected], 2_000);
  const later = nextCaption(shown, [kill, elected], 1_000 + readingMs(shown.text));

  expect(soon).toBe(shown);
  expect(later?.text).toBe('n3 leads ORDERS.');
});

test.each(['leader.elected', 'quorum.lost', 'quorum.regained'] as const)('prefers the selected group: %s', (kind) => {
  const events = [
    event(kind, 1_000, 'About ORDERS.', { lane: 'elections', group: 'stream/ORDERS' }),
    event(kind, 1_000, 'About Meta.', { lane: 'elections', group: 'meta' }),
  ];

  expect(nextCaption(null, events, 1_200, 'stream/ORDERS')?.text).toBe('About ORDERS.');
  expect(nextCaption(null, events, 1_200, 'meta')?.text).toBe('About Meta.');
});

test('replaces a caption at once by a more severe event', () => {
  const elected = event('leader.elected', 1_000, 'n3 leads ORDERS.');
  const shown = nextCaption(null, [elected], 1_000)!;
  const lost = event('quorum.lost', 1_200, 'ORDERS has no quorum.', { severity: 'down' });

  expect(nextCaption(shown, [elected, lost], 1_200)).toMatchObject({ text: 'ORDERS has no quorum.', severity: 'down' });
});

test('shows no advisories or old events, and hides a caption after a while', () => {
  const advisory = event('advisory', 1_000, 'An advisory.', { lane: 'advisories' });
  const kill = event('node.kill', 1_000, 'n1 was killed.');
  const shown = nextCaption(null, [advisory, kill], 1_000)!;

  expect(shown.text).toBe('n1 was killed.');
  expect(nextCaption(null, [advisory, kill], 60_000)).toBeNull();
  expect(nextCaption(shown, [advisory, kill], 60_000)).toBeNull();
});

test('updates the caption when the text of its event changes', () => {
  const elected = event('leader.elected', 1_000, 'n3 leads ORDERS.');
  const shown = nextCaption(null, [elected], 1_000)!;

  const reported = nextCaption(shown, [{ ...elected, text: 'n3 leads ORDERS in term 4.' }], 1_100);

  expect(reported).toMatchObject({ text: 'n3 leads ORDERS in term 4.', since: 1_000 });
});

test('shows the last event before a past moment', () => {
  const events = [event('node.kill', 10_000, 'n1 was killed.'), event('leader.elected', 12_000, 'n3 leads ORDERS.')];

  expect(captionAt(events, 11_000)?.text).toBe('n1 was killed.');
  expect(captionAt(events, 13_000)?.text).toBe('n3 leads ORDERS.');
  expect(captionAt(events, 60_000)).toBeNull();
});

test('does not end a sentence at a decimal point', () => {
  expect(firstSentence('Elected 1.8 s after n1 was killed. Term 5.')).toBe('Elected 1.8 s after n1 was killed.');
  expect(firstSentence('No point at all')).toBe('No point at all');
});
