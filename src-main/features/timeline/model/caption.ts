import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

/** A subtitle for the audience: one sentence about what has just happened in the lab. */
export interface Caption {
  id: number;
  text: string;
  severity: TimelineEvent['severity'];
  score: number;
  /** `at` is when the event happened, and `since` is when its caption was first shown. */
  at: number;
  since: number;
}

/** The maximum age of an event that still gets a caption. */
const FRESH_MS = 10_000;
/** A caption disappears after this time if no other caption replaces it. */
const LONGEST_MS = 20_000;
/** When a past moment is shown: the maximum age, at that moment, of an event that gets a caption. */
const PAST_MS = 15_000;

/** How important an event is for an audience; 0 never becomes a caption. */
export function importanceOf(
  { kind, lane, group }: Pick<TimelineEvent, 'kind' | 'lane' | 'group'>,
  chosen: string | null = null,
): number {
  const { importance } = kindInfo(kind);
  if (lane === 'advisories' || importance === 0) return 0;
  if (group?.startsWith('consumer/')) return 10;
  // Prefer the group that the audience is watching, because many groups lose their leader or quorum when a node dies.
  const isChosen = lane === 'elections' && group != null && group === chosen;
  return isChosen ? importance + 5 : importance;
}

/** The time that an audience needs to read a sentence, in milliseconds. */
export function readingMs(text: string): number {
  return Math.min(8_000, 2_000 + 45 * text.length);
}

/**
 * Chooses the next caption: the most important event since the one that is shown. A caption stays long enough to be
 * read, unless a more important event occurs. It disappears after a while if no other event follows.
 *
 * @param events oldest first
 * @param chosen the id of the Raft group that the audience is watching
 */
export function nextCaption(
  shown: Caption | null,
  events: readonly TimelineEvent[],
  now: number,
  chosen: string | null = null,
): Caption | null {
  let best: { event: TimelineEvent; score: number } | null = null;
  for (let i = events.length - 1; i >= 0; i -= 1) {
    const event = events[i];
    if (event === undefined || event.at < now - FRESH_MS) break;
    if (shown && (event.at < shown.at || event.id <= shown.id)) continue;
    const score = importanceOf(event, chosen);
    if (score > 0 && score > (best?.score ?? 0)) best = { event, score };
  }
  const isRead = shown === null || now - shown.since >= readingMs(shown.text);
  if (best && (isRead || best.score > shown.score)) return captionOf(best.event, now, best.score);
  if (shown && now - shown.since > LONGEST_MS) return null;
  return shown && describeSame(shown, events);
}

/** Returns the caption for a past moment: the event that had just happened then. */
export function captionAt(events: readonly TimelineEvent[], time: number): Caption | null {
  const event = events.findLast((event) => event.at <= time && event.at > time - PAST_MS && importanceOf(event) > 10);
  return event ? captionOf(event, time, importanceOf(event)) : null;
}

/**
 * Returns the first sentence of a text, which has the main fact: "n3 leads ORDERS." from "n3 leads ORDERS. Elected 1.8
 * s after …".
 */
export function firstSentence(text: string): string {
  return /^.*?[.](?=\s|$)/s.exec(text)?.[0] ?? text;
}

function captionOf(event: TimelineEvent, since: number, score: number): Caption {
  const { id, at, severity } = event;
  return { id, at, since, severity, text: firstSentence(event.text || event.title), score };
}

/**
 * Updates the shown caption with its event's current text, which changes when the event's cause or end becomes known.
 */
function describeSame(shown: Caption, events: readonly TimelineEvent[]): Caption {
  const event = events.findLast((event) => event.id === shown.id);
  if (event === undefined) return shown;
  const text = firstSentence(event.text || event.title);
  return text === shown.text ? shown : { ...shown, text, severity: event.severity };
}
