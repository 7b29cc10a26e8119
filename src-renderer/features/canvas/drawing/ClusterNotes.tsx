import { useEffect, useState } from 'react';
import type { OutputOf } from '#features/contracts.ts';
import type { Design } from '#features/design/model/document.ts';
import { environmentOn } from '#features/design/model/environment.ts';
import { pathOfDesign } from '#renderer/features/design/designer-path.ts';
import { saver } from '#renderer/features/design/document/design-saver.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { cx } from '#renderer/ui/cx.ts';
import styles from './Notes.module.css';
import type { Scene } from './scene.ts';

type Difference = OutputOf<'design.compare'>['differences'][number];

/** The delay between the last edit and the comparison of the design with the cluster. */
const QUIET_MS = 600;
/**
 * Designs with more subjects than this are not compared with the cluster, because doing so after every edit would keep
 * the host busy.
 */
const MAX_SUBJECTS = 2_000;
const WORDS: Partial<Record<Difference['state'], string>> = {
  'plan-only': 'not on the cluster',
  differs: 'differs from the cluster',
  same: 'on the cluster',
  silent: 'no answer from the cluster',
};

/** Shows a note on each stream that says how it compares with the cluster. A click on the note opens the comparison. */
export function ClusterNotes({ id, scene }: { id: string; scene: Scene }) {
  const differences = useDifferences(id, scene.canvas.design);
  return scene.drawing.cards.map((card) => {
    const stream = differences.find(({ kind, name }) => kind === 'stream' && card.key === `stream ${name}`);
    if (!stream) return null;
    const changed = differences.filter(
      ({ kind, name, state }) =>
        kind === 'consumer' && name.startsWith(`${stream.name}/`) && (state === 'plan-only' || state === 'differs'),
    );
    const state = stream.state === 'same' && changed.length > 0 ? 'differs' : stream.state;
    // A small card has little space, so show its note only if the stream differs from the cluster.
    if (WORDS[state] === undefined || (card.height < 44 && state !== 'differs')) return null;
    // By flow, the header has no second line, so the note stands below the card.
    if (scene.drawing.isFlow && state !== 'differs') return null;
    const parts = [...stream.fields.map(({ field }) => field), ...changed.map(({ name }) => `consumer ${name}`)];
    return (
      <button
        key={card.key}
        type="button"
        className={cx(styles.cluster, 'nopan')}
        data-state={state}
        style={{
          left: card.x + card.width - 8,
          top: card.y + (scene.drawing.isFlow ? card.height + 4 : card.head.height - 12),
        }}
        aria-label={`${card.label}: ${WORDS[state]}`}
        title={state === 'differs' ? parts.join(', ') : undefined}
        onClick={() => navigate(pathOfDesign(id, 'compare'))}
      >
        {WORDS[state]}
      </button>
    );
  });
}

/** The differences between the design and the cluster. Empty while they are unknown. */
function useDifferences(id: string, design: Design): readonly Difference[] {
  const host = useHost();
  const configs = useTopic('stream.configVersion', null);
  const [known, setKnown] = useState<{ design: Design; differences: readonly Difference[] } | null>(null);
  useEffect(() => {
    if (configs === undefined || design.streams.length === 0 || design.subjects.length > MAX_SUBJECTS) return undefined;
    let isCurrent = true;
    const compare = async () => {
      await saver.flush();
      const input = { design: { id }, remove: [], environment: environmentOn(design, currentTarget()) };
      // On an error, show no notes. The Compare view displays the error.
      const result = await host.call('design.compare', input).catch(() => null);
      if (isCurrent) setKnown({ design, differences: result?.differences ?? [] });
    };
    const timer = setTimeout(() => void compare(), QUIET_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [host, id, design, configs]);
  const isCurrent = known?.design.streams === design.streams && known.design.consumers === design.consumers;
  return isCurrent ? known.differences : [];
}
