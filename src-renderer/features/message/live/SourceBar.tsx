import { useState } from 'react';
import type { LiveSourceState } from '#features/message/model/live.ts';
import { pointMark } from '#renderer/state/points.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count, percent } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import styles from './LiveScreen.module.css';
import { formatSourceKind, sourceTitle } from './source-draft.ts';
import { SourceForm } from './SourceForm.tsx';
import type { LiveControls } from './use-live-session.ts';

interface SourceBarProps {
  live: LiveControls;
}

/** Shows the subjects and streams that the tail listens to, with their rates, and a form to add one. */
export function SourceBar({ live }: SourceBarProps) {
  const { status, add, remove } = live;
  const [isAdding, setAdding] = useState(false);
  // Set when the source form closes. The "Add source" button that takes the form's place then gets the focus.
  const [wasInForm, setWasInForm] = useState(false);
  const leaveForm = () => {
    setAdding(false);
    setWasInForm(true);
  };
  const hasSources = status !== undefined && status.sources.length > 0;
  return (
    <div className={styles.bar} {...pointMark('live.listen')}>
      {hasSources && (
        <ul className="chips" aria-label="Sources">
          {status.sources.map((source) => (
            <Source key={source.key} state={source} onRemove={() => remove(source.key)} />
          ))}
        </ul>
      )}
      {!hasSources || isAdding ? (
        <SourceForm
          onAdd={async (source) => {
            // Keep the form open until `add` resolves. The host's status can list the first source before then, which
            // would otherwise close the form too early.
            setAdding(true);
            await add(source);
            leaveForm();
          }}
          onCancel={hasSources ? leaveForm : undefined}
        />
      ) : (
        <Button icon="plus" autoFocus={wasInForm} onPress={() => setAdding(true)}>
          Add source
        </Button>
      )}
    </div>
  );
}

function Source({ state, onRemove }: { state: LiveSourceState; onRemove: () => void }) {
  const { source, members, received, perSecond, problem } = state;
  const title = sourceTitle(source);
  return (
    <li className={cx(styles.source, problem !== null && styles.problem)} title={problem ?? undefined}>
      <span className={cx(styles.subject, 'mono')}>{title}</span>
      {source.kind !== 'core' && <span className="nowrap text-3 tabular">{formatSourceKind(source)}</span>}
      {members.length > 1 && <Shares members={members} received={received} />}
      {problem === null ? (
        <span className="nowrap text-3 tabular">{count(Math.round(perSecond))}/s</span>
      ) : (
        <span className="text-down fs-12">{problem.split('. ')[0]}</span>
      )}
      <IconButton icon="close" size="sm" label={`Unsubscribe from ${title}`} onPress={onRemove} />
    </li>
  );
}

function Shares({ members, received }: { members: readonly number[]; received: number }) {
  const max = Math.max(1, ...members);
  const words = members
    .map((member, i) => `member ${i + 1}: ${percent(received === 0 ? 0 : (member / received) * 100)}`)
    .join(', ');
  return (
    <span className={styles.members} role="img" aria-label={words} title={words}>
      {members.map((member, i) => (
        <i key={i} style={{ height: `${(member / max) * 100}%` }} />
      ))}
    </span>
  );
}
