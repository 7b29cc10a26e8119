import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { rateText, type Item } from '#features/design/model/system/drawing.ts';
import { kindAndName } from '#features/design/model/system/system.ts';
import type { PlayedConsumer, PlayedService, PlayedStream, PlayStatus } from '#features/play/model/status.ts';
import { boxStyle, elementOf, type Scene } from '#renderer/features/canvas/drawing/scene.ts';
import { cx } from '#renderer/ui/cx.ts';
import { bytes, count, percent } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Plate, type PlateRole } from '#renderer/ui/Plate.tsx';
import styles from './Figures.module.css';
import { isBacklog } from './row-lines.ts';

/** After publishers had to wait for a stream's acks, the stream's box keeps showing that wait for this long. */
const GAP_SHOWN_MS = 30_000;

/**
 * Draws the measured figures on one box of the canvas while the design plays. If the box is too small for figures, only
 * its style shows its state, such as stopped.
 */
export function BoxFigures({ scene, item, status }: { scene: Scene; item: Item; status: PlayStatus }) {
  const [kind, name] = kindAndName(elementOf(item) ?? ' ');
  const box = { style: boxStyle(scene.headOf(item)), hasSpace: item.reserved > 0 };
  if (kind === 'service') {
    const service = status.services.find((candidate) => candidate.name === name);
    return service && <ServiceFigures {...box} service={service} isReader={item.key.startsWith('reader')} />;
  }
  const stream = status.streams.find((candidate) => candidate.name === name.split('/')[0]);
  if (kind === 'stream') return stream && <StreamFigures {...box} stream={stream} now={status.measuredAt} />;
  const consumer = stream?.consumers.find((candidate) => `${stream.name}/${candidate.name}` === name);
  return kind === 'consumer' && consumer && <ConsumerFigures {...box} consumer={consumer} />;
}

interface BoxProps {
  style: ReturnType<typeof boxStyle>;
  hasSpace: boolean;
}

function ServiceFigures({
  style,
  hasSpace,
  service,
  isReader,
}: BoxProps & { service: PlayedService; isReader: boolean }) {
  const { knobs, sentPerSecond, handled, handledPerSecond } = service;
  const isStopped = !knobs.isRunning && !knobs.isOwnProgram;
  const rate = isReader ? handledPerSecond : sentPerSecond;
  return (
    <div className={cx(styles.box, isStopped && styles.stopped)} style={style}>
      {hasSpace && (
        <p>
          {isStopped ? (
            <span className={styles.fault}>
              <Icon name="bolt" size={12} /> Stopped
            </span>
          ) : (
            <>
              {knobs.isOwnProgram ? 'Yours' : isReader ? 'Reads' : 'Sends'}{' '}
              <b className="end">{rateText(rate) || count(null)}</b>
            </>
          )}
        </p>
      )}
      {hasSpace && isReader && (
        <p>
          Handled <b className="end">{count(handled)}</b>
        </p>
      )}
    </div>
  );
}

function StreamFigures({ style, hasSpace, stream, now }: BoxProps & { stream: PlayedStream; now: number }) {
  const { messages, keys, revision, fill, leader, lastGap: gap } = stream;
  const isGapShown = gap !== null && (!gap.isOver || now - gap.startedAt - gap.ms < GAP_SHOWN_MS);
  if (!hasSpace) return <div className={cx(styles.box, leader === null && styles.late)} style={style} />;
  return (
    <div className={styles.box} style={style} role="group" aria-label={`Figures of ${stream.name}`}>
      <Replicas stream={stream} className={styles.replicas} />
      <p>
        <b>{count(keys ?? messages)}</b>{' '}
        {keys === null ? 'stored' : stream.name.startsWith('OBJ_') ? 'objects' : 'keys'}
        <span className="end">
          {revision !== null ? `revision ${count(revision)}` : fill ? fillText(fill) : bytes(stream.bytes)}
        </span>
      </p>
      {isGapShown && (
        <span className={cx(styles.gap, !gap.isOver && styles.waits)}>
          {gap.isOver ? `Publishers waited ${formatLength(gap.ms)}` : `Publishers wait for ${formatLength(gap.ms)}`}
        </span>
      )}
    </div>
  );
}

/** The nodes that hold a stream, each with its role. */
export function Replicas({ stream, className }: { stream: PlayedStream; className: string | undefined }) {
  const roleOf = ({ node, state }: PlayedStream['replicas'][number]): PlateRole =>
    state === 'down' ? 'down' : node === stream.leader ? 'leader' : state === 'behind' ? 'catching-up' : 'follower';
  return (
    <span className={className}>
      {stream.replicas.map((replica) => (
        <Plate key={replica.node} name={replica.node} size="sm" role={roleOf(replica)} />
      ))}
    </span>
  );
}

/** Formats how full a stream is, such as "12% of 1 GiB". */
export function fillText({ share, of, limit }: NonNullable<PlayedStream['fill']>): string {
  return `${percent(share * 100)} of ${of === 'max_bytes' ? formatLimitBytes(limit) : count(limit)}`;
}

function ConsumerFigures({ style, hasSpace, consumer }: BoxProps & { consumer: PlayedConsumer }) {
  const { pending, waitingForAck, redelivered } = consumer;
  return (
    <div className={cx(styles.box, isBacklog(pending) && styles.late)} style={style}>
      {hasSpace && (
        <p className={styles.spread}>
          <span>
            <b>{count(pending)}</b> pending
          </span>
          <span title="waiting for ack">
            <b>{count(waitingForAck)}</b> unacked
          </span>
          <span>
            <b>{count(redelivered)}</b> redelivered
          </span>
        </p>
      )}
    </div>
  );
}
