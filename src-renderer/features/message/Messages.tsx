import { useRef, useState } from 'react';
import type { StreamFacts } from '#features/message/model/message.ts';
import { useFreshAnswer } from '#renderer/host/index.ts';
import { streamPath } from '#renderer/state/paths.ts';
import { redirect } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { CompareView } from './detail/CompareView.tsx';
import { MessagePanel } from './detail/MessagePanel.tsx';
import { MessageList } from './list/MessageList.tsx';
import { useMessageList } from './list/use-message-list.ts';
import { ListNotes } from './ListNotes.tsx';
import { messageContextMenu } from './message-menu.ts';
import styles from './messages.module.css';
import { publishDrawer } from './publish/index.ts';
import { SearchPanel } from './search/SearchPanel.tsx';
import { Toolbar } from './Toolbar.tsx';
import { keepSettings, readSettings, type ViewSettings } from './view-settings.ts';

interface MessagesProps {
  facts: StreamFacts;
  /** The sequence of the message to select, taken from the URL. */
  wanted: number | null;
}

/** Shows the list of a stream's messages, and a panel with the selected message. */
export function Messages({ facts, wanted }: MessagesProps) {
  const { stream } = facts;
  const [filter, setFilter] = useState<string | null>(null);
  const [settings, setSettings] = useState<ViewSettings>(() => readSettings(stream));
  const list = useMessageList({
    facts,
    filter,
    columns: settings.columns,
    withPreview: settings.withPreview,
    startAt: wanted,
  });
  const [selected, setSelected] = useState<number | null>(wanted);
  const [isSearching, setSearching] = useState(false);
  const [base, setBase] = useState<number | null>(null);
  const jumpField = useRef<HTMLInputElement>(null);
  const filterField = useRef<HTMLInputElement>(null);
  const listPart = useRef<HTMLElement>(null);
  const panel = useRef<HTMLElement>(null);
  const matching = useFilterCount(facts, filter);

  const select = (seq: number | null) => {
    if (seq !== null) list.follow(false);
    setSelected(seq);
    redirect(seq === null ? streamPath(stream, 'messages') : `${streamPath(stream, 'messages')}/${seq}`);
  };
  const goTo = (seq: number) => {
    select(seq);
    list.jump(seq);
  };
  // Detect that the sequence in the URL was changed from outside, by the palette or the browser's back and forward
  // buttons.
  const [arrivedAt, setArrivedAt] = useState(wanted);
  if (wanted !== arrivedAt) {
    setArrivedAt(wanted);
    if (wanted !== null && wanted !== selected) {
      setSelected(wanted);
      list.jump(wanted);
    }
  }

  const onKey = (key: string): boolean => {
    if (key === 'g') jumpField.current?.focus();
    else if (key === '/') filterField.current?.focus();
    else if (key === 'f') list.follow(!list.isFollowing);
    else if (key === 's') setSearching(true);
    else return false;
    return true;
  };
  const removed = (seq: number) => {
    list.forget(seq);
    const next = list.neighbour(seq, 1);
    if (seq === selected) select(next === seq ? null : next);
    listPart.current?.querySelector<HTMLElement>('[role="grid"]')?.focus();
  };
  const isEmpty = facts.messages === 0 && list.source.last < list.source.first;
  return (
    <div className="fill-row">
      <section ref={listPart} className={styles.left} aria-label={`Messages of ${stream}`}>
        {isSearching ? (
          <SearchPanel
            facts={facts}
            filter={filter}
            selected={selected}
            onSelect={select}
            onShow={(seq) => {
              setSearching(false);
              goTo(seq);
            }}
            onClose={() => setSearching(false)}
          />
        ) : (
          <>
            <Toolbar
              facts={facts}
              list={list}
              filter={filter}
              onFilter={setFilter}
              onJumped={goTo}
              settings={settings}
              onSettings={(next) => {
                setSettings(next);
                keepSettings(stream, next);
              }}
              onSearch={() => setSearching(true)}
              jumpField={jumpField}
              filterField={filterField}
            />
            <ListNotes facts={facts} list={list} filter={filter} matching={matching} />
            {isEmpty ? (
              <div className="padded">
                <EmptyState
                  icon="streams"
                  title={`${stream} has no messages`}
                  actions={
                    <Button variant="primary" icon="send" onPress={() => publishDrawer.open()}>
                      Publish a message
                    </Button>
                  }
                >
                  {facts.last_seq === 0
                    ? 'Publish a message on one of its subjects, and you will see it here.'
                    : `The stream has stored ${counted(facts.last_seq, 'message')} before. They were acked, deleted or removed by a limit.`}
                </EmptyState>
              </div>
            ) : (
              <MessageList
                label={`Messages of ${stream}${filter === null ? '' : ` on ${filter}`}`}
                list={list}
                columns={settings.columns}
                withPreview={settings.withPreview}
                selected={selected}
                onSelect={select}
                onMenu={(event, { seq, subject }) =>
                  messageContextMenu({ stream, seq, subject }, facts.keeps ? undefined : () => removed(seq))(event)
                }
                onOpen={() => panel.current?.focus()}
                onKey={onKey}
              />
            )}
          </>
        )}
      </section>
      <section ref={panel} tabIndex={-1} className={styles.right} aria-label="Selected message">
        {selected === null ? (
          <div className="padded">
            <EmptyState icon="streams" title="No message selected">
              Select one in the list. Keys: arrows move, Enter opens, G goes to a sequence, / filters, F follows new
              messages, S searches.
            </EmptyState>
          </div>
        ) : base !== null && base !== selected ? (
          <CompareView stream={stream} base={base} other={selected} onClose={() => setBase(null)} />
        ) : (
          <MessagePanel
            key={selected}
            facts={facts}
            seq={selected}
            isBase={base === selected}
            onCompare={() => setBase(base === selected ? null : selected)}
            onRemoved={() => removed(selected)}
          />
        )}
      </section>
    </div>
  );
}

/** The number of messages that match the filter. `undefined` while counting, `null` if it is unknown. */
function useFilterCount({ stream, last_seq, messages }: StreamFacts, filter: string | null): number | null | undefined {
  const asked = filter === null ? undefined : { stream, filter };
  const { answer, error } = useFreshAnswer('message.count', asked, `${last_seq} ${messages}`);
  return error ? null : answer?.count;
}
