import type { CopyState } from '#features/diagnosis/model/copy-state.ts';
import { useFreshAnswer } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Chip, type ChipKind } from '#renderer/ui/Chip.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { lasting } from '#renderer/ui/times.ts';
import styles from './Overview.module.css';

const EVERY_MS = 5_000;

const CHIPS: Record<CopyState['at'], { kind: ChipKind; words: string }> = {
  current: { kind: 'outline', words: 'up to date' },
  behind: { kind: 'late', words: 'catching up' },
  troubled: { kind: 'down', words: 'not up to date' },
  unknown: { kind: 'outline', words: 'not known' },
};

/** Shows how a stream compares with the origins that it mirrors or sources. */
export function CopiesPanel({ stream, isMirror }: { stream: string; isMirror: boolean }) {
  const { answer, error } = useFreshAnswer('diagnosis.copies', { stream }, useNow(EVERY_MS));
  return (
    <Panel title={isMirror ? 'Mirror' : 'Sources'}>
      {error && <ErrorNote error={error} />}
      {!error && !answer && <p className="text-3 fs-12">Comparing the messages.</p>}
      <ul className={styles.copies}>
        {answer?.map(({ origin, filters, activeMs, at, text }, index) => (
          <li key={`${origin} ${index}`}>
            <b className="mono">{origin}</b>
            {filters.length > 0 && <span className="mono">{filters.join(' ')}</span>}
            <Chip kind={CHIPS[at].kind} {...(at === 'current' && { icon: 'check' as const })}>
              {CHIPS[at].words}
            </Chip>
            <span className="text-3">{activeMs === null ? 'no contact' : `last contact ${lasting(activeMs)} ago`}</span>
            {text !== null && <p className="text-2">{text}</p>}
          </li>
        ))}
      </ul>
    </Panel>
  );
}
