import { useLayoutEffect, useRef } from 'react';
import type { Call } from '#broker/observe/call/model/call.ts';
import type { OutputLine } from '#features/program/model/runner.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import styles from './Run.module.css';

const [IN_PANEL, OF_CALL] = [300, 30];
/** Output passes a pipe, and a call a link, so their times differ a little. */
const SLACK_MS = 10;
/** A line has the time at which the host has read it. On a busy machine that can be this much after the call. */
const LATE_MS = 1_000;
/** A message that needs no answer has no end. What is printed this soon after it may belong to it. */
const WITHOUT_END_MS = 100;

/** What the started programs have printed, below their calls. Renders nothing while there is none. */
export function OutputPanel({ program }: { program: string | null }) {
  const lines = useTopic('runner.output', { programs: program === null ? [] : [program], limit: IN_PANEL }) ?? [];
  const list = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  const lastId = lines.at(-1)?.id;
  useLayoutEffect(() => {
    if (isAtEnd.current) list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [lastId]);
  if (lines.length === 0) return null;
  return (
    <section className={styles.panel} aria-label="Output">
      <h2>Output</h2>
      <div
        ref={list}
        tabIndex={0}
        role="group"
        aria-label="Lines of output"
        onScroll={({ currentTarget: { scrollTop, clientHeight, scrollHeight } }) =>
          (isAtEnd.current = scrollTop + clientHeight >= scrollHeight - 4)
        }
      >
        <Lines lines={lines} hasSource />
      </div>
    </section>
  );
}

/** What a program has printed while a call lasted. */
export function CallOutput({ call: { program, at, durationMs, level } }: { call: Call }) {
  const end = level === 'open' ? Number.MAX_SAFE_INTEGER : at + (durationMs ?? WITHOUT_END_MS) + SLACK_MS;
  const read = { programs: [program], limit: OF_CALL };
  const during = useTopic('runner.output', { ...read, during: [Math.floor(at), end] });
  const isSilent = during?.length === 0 && level !== 'open';
  const after = useTopic(isSilent ? 'runner.output' : null, { ...read, during: [end, end + LATE_MS] });
  const lines = (isSilent ? after : during) ?? [];
  if (lines.length === 0) return null;
  return (
    <Section
      title="Output"
      end={<span className="text-3">{isSilent ? 'printed just after' : 'printed meanwhile'}</span>}
    >
      <Lines lines={lines} hasSource={false} />
    </Section>
  );
}

function Lines({ lines, hasSource }: { lines: readonly OutputLine[]; hasSource: boolean }) {
  return lines.map(({ id, at, program, instance, from, text }) => (
    <p key={id} className={styles.line} data-from={from}>
      <time>{clockMs(at)}</time>
      {hasSource && <span className={styles.source}>{instance > 1 ? `${program} ${instance}` : program}</span>}
      <SafeText text={text.replaceAll('\t', '    ')} />
    </p>
  ));
}
