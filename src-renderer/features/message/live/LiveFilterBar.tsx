import { useEffect, useRef, useState } from 'react';
import { checkSubject } from '#basics/subject/subject.ts';
import type { LiveFilter, LiveStatus } from '#features/message/model/live.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import styles from './LiveScreen.module.css';

interface LiveFilterBarProps {
  status: LiveStatus;
  onFilter: (filter: LiveFilter) => void;
  isFollowing: boolean;
  onFollow: (isFollowing: boolean) => void;
}

const AFTER_TYPING_MS = 200;

/** The bar with the filter for the live tail's messages, and the switch that makes the list scroll to new messages. */
export function LiveFilterBar({ status, onFilter, isFollowing, onFollow }: LiveFilterBarProps) {
  const [subject, setSubject] = useState(status.filter.subject ?? '');
  const [text, setText] = useState(status.filter.text);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const isWrong = subject !== '' && checkSubject(subject).length > 0;
  const change = (next: { subject: string; text: string }) => {
    setSubject(next.subject);
    setText(next.text);
    clearTimeout(timer.current);
    if (next.subject !== '' && checkSubject(next.subject).length > 0) return;
    const filter = { subject: next.subject === '' ? null : next.subject, text: next.text };
    timer.current = setTimeout(() => onFilter(filter), AFTER_TYPING_MS);
  };
  const { first, end, isComplete } = status.view;
  const isFiltered = status.filter.subject !== null || status.filter.text !== '';
  return (
    <div className={styles.bar}>
      <Input
        type="search"
        icon="filter"
        mono
        aria-label="Filter by subject, wildcards allowed"
        aria-invalid={isWrong}
        placeholder="orders.*.created"
        value={subject}
        onChange={(next) => change({ subject: next, text })}
        className={styles.filterText}
      />
      <Input
        type="search"
        icon="search"
        aria-label="Filter by text in subject or payload"
        placeholder="text in subject or payload"
        value={text}
        onChange={(next) => change({ subject, text: next })}
        className={styles.filterText}
      />
      <span className="line end text-3 fs-12">
        <span role="status">
          {isFiltered
            ? `${count(end - first)} of ${counted(status.kept, 'message')} kept${isComplete ? '' : ', searching'}`
            : `${counted(status.kept, 'message')} kept`}
        </span>
        <Button icon="live" aria-pressed={isFollowing} onPress={() => onFollow(!isFollowing)}>
          {isFollowing ? 'Following' : 'Follow'}
        </Button>
      </span>
    </div>
  );
}
