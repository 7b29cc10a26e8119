import { useDeferredValue, useMemo, useState } from 'react';
import { matchTest, type Reach } from '#features/design/model/match/match-test.ts';
import { checkPlannedSubject } from '#features/design/model/tokens.ts';
import { formatOutcome } from '#features/diagnosis/model/publish/format-outcome.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from '../inspector/inspector.module.css';
import { Decided } from '../inspector/Permissions.tsx';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import { useSettled } from '../view/use-settled.ts';
import { AskServer } from './AskServer.tsx';

interface MatchTestViewProps {
  model: DesignModel;
  /** The initial subject in the field. */
  asked: string;
}

const words: Record<Reach['kind'], string> = {
  stream: 'Stream',
  consumer: 'Consumer',
  subscriber: 'Subscriber',
  queue: 'Queue group',
  mapping: 'Mapping',
};

const MAX_SHOWN = 40;
/** In a design with more subjects than this, the match test waits until the user stops editing. */
const LARGE = 2_000;
const SETTLE_MS = 250;

/**
 * Shows which streams, consumers and subscribers match a subject. For those that almost match, it shows the token at
 * which the match fails.
 */
export function MatchTestView({ model, asked }: MatchTestViewProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const text = useDeferredValue(typed ?? asked);
  const wrong = text.trim() === '' ? 'Enter a subject or a wildcard.' : (checkPlannedSubject(text.trim())[0] ?? null);
  const design = useSettled(model.design, model.design.subjects.length > LARGE ? SETTLE_MS : 0);
  const result = useMemo(() => (wrong === null ? matchTest(design, text.trim()) : null), [design, text, wrong]);
  const shown = result?.reaches.slice(0, MAX_SHOWN) ?? [];
  const reached = result?.reaches.filter((reach) => reach.reached !== 'no').length ?? 0;
  return (
    <Section title="Match test">
      <Input
        mono
        aria-label="Match test: subject or wildcard"
        aria-invalid={wrong !== null}
        value={typed ?? asked}
        onChange={setTyped}
      />
      <p className={styles.caption} role="status">
        {wrong ??
          `Matches ${counted(reached, 'receiver')} and ${counted(result?.planned.length ?? 0, 'subject')} in the plan.`}
      </p>
      {result?.outcome && (
        <p className={styles.caption}>
          <SafeText text={formatOutcome(result.outcome)} />
        </p>
      )}
      {result && (
        <table className={styles.table} style={{ marginTop: 6 }}>
          <thead className="visually-hidden">
            <tr>
              <th scope="col">Match</th>
              <th scope="col">Receiver</th>
              <th scope="col">Subscribed to</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((reach) => (
              <tr key={`${reach.kind} ${reach.name}`}>
                <td style={{ width: 24 }}>
                  <Icon
                    name={reach.reached === 'no' ? 'close' : reach.reached === 'part' ? 'minus' : 'check'}
                    size={14}
                    label={reach.reached === 'no' ? 'no match' : reach.reached === 'part' ? 'partial match' : 'match'}
                    className={reach.reached === 'no' ? (reach.miss ? 'text-down' : 'text-3') : 'text-ok'}
                  />
                </td>
                <td className={cx(reach.reached === 'no' && 'text-2')}>
                  {words[reach.kind]} {reach.kind === 'mapping' ? '' : reach.name.split('/').at(-1)}
                </td>
                <td title={formatMiss(reach)}>
                  <SubjectText
                    subject={reach.pattern}
                    wrongToken={reach.reached === 'no' ? (reach.miss?.token ?? null) : null}
                  />
                  {reach.miss?.why === 'missing' && (
                    <span className="visually-hidden">, but the subject has no more tokens</span>
                  )}
                </td>
              </tr>
            ))}
            {result.roles.map((role) => (
              <tr key={`role ${role.role}`}>
                <td>
                  <Icon name="users" size={14} />
                </td>
                <td>Role {role.role}</td>
                <td>
                  <Decided word="publish" decision={role.publish} />{' '}
                  <Decided word="subscribe" decision={role.subscribe} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {result && result.reaches.length > MAX_SHOWN && (
        <p className={styles.caption}>{counted(result.reaches.length - MAX_SHOWN, 'more')} not shown.</p>
      )}
      {result && (
        <AskServer
          subject={result.subject}
          planned={result.reaches.flatMap((reach) =>
            reach.kind === 'stream' && reach.reached !== 'no' ? [reach.name] : [],
          )}
        />
      )}
    </Section>
  );
}

function formatMiss({ miss, pattern }: Reach): string {
  if (!miss) return pattern;
  const token = `token ${miss.token + 1}`;
  if (miss.why === 'differs') return `No match at ${token}: the pattern has ${pattern.split('.')[miss.token] ?? ''}`;
  return miss.why === 'missing'
    ? `No match at ${token}: the subject is too short`
    : `No match at ${token}: the subject is too long`;
}
