import { useMemo } from 'react';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { useMoment } from '#renderer/state/moment.ts';
import { useTimeline } from '#renderer/state/timeline.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import styles from './EventCell.module.css';
import { earlierBy, eventAsJson, factsOf, headlineOf, iconOf, laterBy, referenceTo } from './format-event.ts';
import { chooseEvent, neighbour, shownEvent } from './step-events.ts';
import { useEventDetail } from './use-event-detail.ts';

/** The panel at the right of the timeline. It shows the selected event with its details, its cause and its effects. */
export function EventCell() {
  const events = useTimeline((state) => state.log.events);
  const selected = useTimeline((state) => state.selected);
  const select = useTimeline((state) => state.select);
  const until = useMoment((state) => (state.moment.at === 'past' ? state.moment.time : undefined));
  const event = useMemo(() => shownEvent(events, selected, until), [events, selected, until]);
  if (!event)
    return (
      <aside className={cx(styles.cell, styles.empty)} aria-label="Event">
        Your actions, elections and publish gaps appear here. Choose an event to see its cause and its effects.
      </aside>
    );
  // Selects the displayed event when the pointer or the focus enters the panel, so that a newer event does not replace
  // it.
  const pin = () => {
    if (selected === null) select(event.id);
  };
  return (
    <aside className={styles.cell} aria-label="Event" onPointerEnter={pin} onFocus={pin}>
      <EventView key={event.id} event={event} events={events} />
    </aside>
  );
}

function EventView({ event, events }: { event: TimelineEvent; events: readonly TimelineEvent[] }) {
  const { cause, effects } = useEventDetail(event);
  const before = neighbour(events, event.id, -1);
  const after = neighbour(events, event.id, 1);
  const facts = factsOf(event);
  const copy = async () =>
    announce((await copyText(eventAsJson(event))) ? 'Copied the event' : 'The clipboard is not available.');
  return (
    <>
      <header className={cx(styles.head, styles[event.severity])}>
        <Icon name={iconOf(event)} size={14} />
        <h3 className="fw-semi ellipsis grow">{headlineOf(event)}</h3>
        <time className={styles.time} dateTime={new Date(event.at).toISOString()}>
          {clockMs(event.at)}
        </time>
      </header>
      <div className={styles.body} tabIndex={0} role="group" aria-label="Facts of the event">
        {event.text && <p>{event.text}</p>}
        {cause && (
          <p>
            Caused by <Jump to={cause} />, {earlierBy(cause, event)}
          </p>
        )}
        {effects.length > 0 && (
          <p>
            Led to{' '}
            {effects.slice(0, 3).map((effect, i) => (
              <span key={effect.id}>
                {i > 0 && '; '}
                <Jump to={effect} />, {laterBy(event, effect)}
              </span>
            ))}
            {effects.length > 3 && ` and ${effects.length - 3} more`}
          </p>
        )}
        {facts.length > 0 && (
          <p className={cx(styles.facts, 'press-only')}>
            {facts.map(([name, value]) => (
              <span key={name}>
                {name} <b className="mono">{value}</b>
              </span>
            ))}
          </p>
        )}
      </div>
      <footer className={cx(styles.foot, 'press-only')}>
        <IconButton
          icon="chevron-left"
          label="Previous event"
          variant="outline"
          size="sm"
          isDisabled={!before}
          onPress={() => before && chooseEvent(before)}
        />
        <IconButton
          icon="chevron-right"
          label="Next event"
          variant="outline"
          size="sm"
          isDisabled={!after}
          onPress={() => after && chooseEvent(after)}
        />
        <Button size="sm" className={styles.copy} onPress={() => void copy()}>
          Copy as JSON
        </Button>
      </footer>
    </>
  );
}

function Jump({ to }: { to: TimelineEvent }) {
  return (
    <button type="button" className={styles.jump} onClick={() => chooseEvent(to)}>
      {referenceTo(to)}
    </button>
  );
}
