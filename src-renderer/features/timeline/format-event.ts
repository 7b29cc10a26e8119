import { kindInfo, type EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { exactLength } from '#renderer/ui/times.ts';

/**
 * Whether this kind of event is a fault. The timeline draws faults hatched and in magenta, and other actions as plain
 * ticks.
 */
export function isFault(kind: EventKind): boolean {
  return kindInfo(kind).isFault === true;
}

const LANE_ICONS: Record<TimelineEvent['lane'], IconName> = {
  actions: 'bolt',
  elections: 'leader',
  advisories: 'info',
  publish: 'send',
};

/** The icon of an event. A kind of event that this version does not know gets the icon of its lane. */
export function iconOf({ kind, lane }: Pick<TimelineEvent, 'kind' | 'lane'>): IconName {
  const { icon } = kindInfo(kind);
  return icon === 'lane' ? LANE_ICONS[lane] : icon;
}

/** Returns the headline of an event, such as "Leader elected". If its kind has none, returns the event's title. */
export function headlineOf(event: TimelineEvent): string {
  const length = `${event.title}${event.open ? ' so far' : ''}`;
  if (event.kind === 'publish.gap') return `Publish gap, ${length}`;
  if (event.kind === 'program.gap') return `Gap of ${String(event.facts['program'])}, ${length}`;
  return kindInfo(event.kind).headline ?? event.title;
}

/** Names an event for use in the description of another one, such as its cause: "n1 killed", "publish gap of 5.4 s". */
export function referenceTo(event: TimelineEvent): string {
  if (event.kind === 'program.gap') return `gap of ${String(event.facts['program'])}`;
  return event.kind === 'publish.gap' ? `publish gap of ${event.title}${event.open ? ' so far' : ''}` : event.title;
}

/** Formats how long before its effect a cause happened, such as "4.712 s earlier". */
export function earlierBy(cause: TimelineEvent, effect: TimelineEvent): string {
  return `${exactLength(Math.max(0, effect.at - cause.at))} earlier`;
}

/** Formats how long after its cause an effect happened, such as "4.712 s later". */
export function laterBy(cause: TimelineEvent, effect: TimelineEvent): string {
  return `${exactLength(Math.max(0, effect.at - cause.at))} later`;
}

/** The text for Copy as JSON: the event as the host sends it, with readable times added. */
export function eventAsJson(event: TimelineEvent): string {
  const { at, endedAt, ...rest } = event;
  const iso = (ms: number | null) => (ms === null ? null : new Date(ms).toISOString());
  return JSON.stringify({ ...rest, at: iso(at), endedAt: iso(endedAt) }, null, 2);
}

/**
 * The names of event facts that the event panel leaves out of its list, because it shows them elsewhere. Copy as JSON
 * still contains them.
 */
const SHOWN_ELSEWHERE = new Set(['electedAt', 'to', 'runId', 'why']);

/** Formats an event's details for its panel, in reading order: `{ term: 13 }` -> "term 13". Empty ones are left out. */
export function factsOf(event: TimelineEvent): [name: string, value: string][] {
  return Object.entries(event.facts)
    .filter(([name, value]) => value !== null && value !== '' && !SHOWN_ELSEWHERE.has(name))
    // Leave out the duration of an event that is still in progress, because its title already shows the time so far.
    .filter(([name]) => !(event.open && name === 'lengthMs'))
    .map(([name, value]) => [
      FACT_LABELS[name] ?? spaced(name),
      typeof value === 'number' ? factNumber(name, value) : String(value),
    ]);
}

/** Display labels for those keys of `event.facts` that would be unclear to the user. */
const FACT_LABELS: Record<string, string> = { toldBy: 'source' };

function factNumber(name: string, value: number): string {
  if (name.endsWith('Ms')) return exactLength(value);
  if (name === 'pid' || name.toLowerCase().endsWith('port')) return String(value);
  return value.toLocaleString('en-US');
}

/** Turns the name of a fact into words: `withoutLeaderMs` -> "without leader". */
function spaced(name: string): string {
  return name
    .replace(/Ms$/, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase();
}
