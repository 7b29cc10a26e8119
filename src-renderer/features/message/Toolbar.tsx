import { useState, type RefObject } from 'react';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { parseTime } from '#basics/text/moment.ts';
import type { StreamFacts } from '#features/message/model/message.ts';
import { useCall } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { ColumnsPopover } from './ColumnsPopover.tsx';
import type { MessageList } from './list/use-message-list.ts';
import styles from './messages.module.css';
import type { ViewSettings } from './view-settings.ts';

interface ToolbarProps {
  facts: StreamFacts;
  list: MessageList;
  filter: string | null;
  onFilter: (filter: string | null) => void;
  onJumped: (seq: number) => void;
  settings: ViewSettings;
  onSettings: (settings: ViewSettings) => void;
  onSearch: () => void;
  jumpField: RefObject<HTMLInputElement | null>;
  filterField: RefObject<HTMLInputElement | null>;
}

/**
 * The toolbar of the message list, for going to a sequence or time, filtering, searching, and following new messages.
 */
export function Toolbar(props: ToolbarProps) {
  const { facts, list, filter, onFilter, settings, onSettings, onSearch, jumpField, filterField } = props;
  const [by, setBy] = useState<'seq' | 'time'>('seq');
  const [target, setTarget] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  const [typed, setTyped] = useState(filter ?? '');
  const locate = useCall('message.locate');
  const filterProblem = typed.trim() === '' ? undefined : checkSubject(typed.trim())[0];

  const go = async () => {
    const wanted = by === 'seq' ? readSeq(target) : await seqAt(target);
    if (typeof wanted === 'string') return setProblem(wanted);
    setProblem(null);
    const seq = Math.max(list.source.first, Math.min(list.source.last, wanted));
    if (seq !== wanted)
      announce(`The stream has the sequences ${count(list.source.first)} to ${count(list.source.last)}`);
    props.onJumped(seq);
  };
  const seqAt = async (text: string): Promise<number | string> => {
    const time = parseTime(text, Date.now());
    if (time === null) return 'Enter a time, for example 14:32:12, 2026-11-21 14:32 or 5 m ago.';
    const found = await locate.call({ stream: facts.stream, time, filter });
    if (found === undefined) return 'Jetlab could not find this time in the stream. Try again.';
    return found.seq ?? list.source.last;
  };
  const applyFilter = () => {
    if (filterProblem === undefined) onFilter(typed.trim() === '' ? null : typed.trim());
  };
  return (
    <div className={styles.toolbar} role="toolbar" aria-label="Browse messages">
      <Segmented
        label="Go to"
        value={by}
        onChange={(next) => {
          setBy(next);
          setProblem(null);
        }}
        options={[
          { id: 'seq', label: 'Seq' },
          { id: 'time', label: 'Time' },
        ]}
      />
      <Input
        ref={jumpField}
        aria-label={by === 'seq' ? 'Sequence' : 'Time'}
        aria-invalid={problem !== null}
        title={problem ?? undefined}
        icon={by === 'seq' ? 'hash' : 'clock'}
        mono
        className={styles.jump}
        placeholder={by === 'seq' ? String(list.source.last) : '14:32:12'}
        value={target}
        onChange={(text) => {
          setTarget(text);
          setProblem(null);
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') void go();
        }}
      />
      <Button className={styles.go} onPress={() => void go()} busy={locate.isBusy}>
        Go
      </Button>
      <Input
        ref={filterField}
        aria-label="Filter by subject"
        aria-invalid={filterProblem !== undefined}
        title={filterProblem && describeSubjectProblem(filterProblem)}
        icon="filter"
        mono
        className={styles.filter}
        placeholder="orders.*.paid"
        value={typed}
        onChange={setTyped}
        onBlur={applyFilter}
        onKeyDown={(event) => {
          if (event.key === 'Enter') applyFilter();
          if (event.key === 'Escape' && typed !== '') {
            setTyped('');
            onFilter(null);
          }
        }}
        unit={
          typed !== '' && (
            <IconButton
              icon="close"
              label="Clear filter"
              size="sm"
              onPress={() => {
                setTyped('');
                onFilter(null);
              }}
            />
          )
        }
      />
      <Button
        icon="live"
        aria-pressed={list.isFollowing}
        className={cx(list.isFollowing && styles.on)}
        onPress={() => list.follow(!list.isFollowing)}
      >
        {list.isFollowing ? 'Following' : 'Follow'}
      </Button>
      <IconButton icon="search" label="Search content" variant="outline" onPress={onSearch} />
      <ColumnsPopover settings={settings} onChange={onSettings} />
      <Menu
        label="Go to and order"
        placement="bottom end"
        groups={[
          {
            heading: 'Go to',
            entries: [
              { id: 'first', label: 'First message', onSelect: list.toFirst },
              { id: 'last', label: 'Last message', onSelect: list.toLast },
            ],
          },
          {
            heading: 'Order',
            entries: [
              {
                id: 'newest',
                label: 'Newest first',
                isChosen: list.order === 'newest',
                onSelect: () => list.setOrder('newest'),
              },
              {
                id: 'oldest',
                label: 'Oldest first',
                isChosen: list.order === 'oldest',
                onSelect: () => list.setOrder('oldest'),
              },
            ],
          },
        ]}
      >
        <IconButton icon="more" label="Go to and order" variant="outline" />
      </Menu>
      {problem && (
        <span className={styles.problem} role="alert">
          {problem}
        </span>
      )}
    </div>
  );
}

function readSeq(text: string): number | string {
  const seq = Number(text.replaceAll(/[,\s#]/g, ''));
  return text.trim() !== '' && Number.isSafeInteger(seq) && seq > 0 ? seq : 'Enter a sequence, for example 1686512.';
}
