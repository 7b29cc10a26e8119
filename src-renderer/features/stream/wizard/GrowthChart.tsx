import { scaleLinear } from 'd3-scale';
import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { shownSeconds, timeTicks, type Growth } from './growth.ts';
import styles from './GrowthChart.module.css';

const WIDTH = 356;
const LEFT = 46;
const RIGHT = 352;
const TOP = 28;
const BOTTOM = 112;

/** Charts how the size of one replica grows over time, until it reaches any of the stream's limits. */
export function GrowthChart({ growth }: { growth: Growth }) {
  const span = shownSeconds(growth);
  const { ceiling, fullAfter, maxAge, by } = growth;
  const max = ceiling ?? growth.bytesPerSecond * span;
  const [unit, factor] = axisUnit(max);
  const x = scaleLinear([0, span], [LEFT, RIGHT]).clamp(true);
  const y = max > 0 ? scaleLinear([0, max], [BOTTOM, TOP]) : () => BOTTOM;
  const knee = fullAfter === null ? RIGHT : x(fullAfter);
  const line = `M${LEFT} ${BOTTOM} L${knee} ${TOP} L${RIGHT} ${TOP}`;
  const ageX = maxAge !== null && maxAge <= span && by !== 'max_age' ? x(maxAge) : null;
  const isLate = knee > (LEFT + RIGHT) / 2;
  return (
    <figure className={styles.chart}>
      <figcaption>Stored per replica, {unit}</figcaption>
      <svg viewBox={`0 0 ${WIDTH} 132`} width="100%" role="img" aria-label={summary(growth)}>
        {max > 0 &&
          [0.5, 1].map((share) => (
            <g key={share}>
              <path d={`M${LEFT} ${y(max * share)}H${RIGHT}`} stroke="var(--line-1)" />
              <text x={LEFT - 6} y={y(max * share) + 4} textAnchor="end">
                {axisFigure(max * share, factor)}
              </text>
            </g>
          ))}
        <text x={LEFT - 6} y={BOTTOM + 4} textAnchor="end">
          0
        </text>
        <path d={`M${LEFT} ${BOTTOM}H${RIGHT}`} stroke="var(--line-2)" />
        {timeTicks(span).map((at) => (
          <text key={at} x={Math.min(x(at), RIGHT)} y={127} textAnchor={x(at) > RIGHT - 28 ? 'end' : 'middle'}>
            {whole(at)}
          </text>
        ))}
        {growth.bytesPerSecond > 0 && (
          <>
            <path d={`${line} L${RIGHT} ${BOTTOM}Z`} className={styles.area} />
            <path d={line} className={styles.line} />
          </>
        )}
        {ceiling !== null && by !== 'max_age' && (
          <>
            <path d={`M${LEFT} ${TOP}H${RIGHT}`} className={styles.limit} />
            <text x={RIGHT - 2} y={TOP - 9} textAnchor="end" className={styles.limitText}>
              {by === 'max_bytes'
                ? `Max bytes ${formatLimitBytes(ceiling)}`
                : `Max messages, ${formatLimitBytes(ceiling)}`}
            </text>
          </>
        )}
        {ageX !== null && (
          <>
            <path d={`M${ageX} ${y(max / 2)}V${BOTTOM}`} stroke="var(--text-3)" strokeDasharray="2 3" />
            <text x={ageX - 4} y={y(max / 2) + 12} textAnchor="end" className={styles.words}>
              max age {whole(maxAge ?? 0)}
            </text>
          </>
        )}
        {fullAfter !== null && (
          <>
            <path d={`M${knee} ${TOP}V${BOTTOM}`} stroke={by === 'max_age' ? 'var(--text-3)' : 'var(--late)'} />
            <circle cx={knee} cy={TOP} r="3.5" fill={by === 'max_age' ? 'var(--text-3)' : 'var(--late)'} />
            <g textAnchor={isLate ? 'end' : 'start'}>
              <text x={knee + (isLate ? -6 : 6)} y={TOP + (isLate ? 52 : 18)} className={styles.strong}>
                {by === 'max_age' ? 'Stable' : 'Full'} after {whole(fullAfter)}
              </text>
              <text x={knee + (isLate ? -6 : 6)} y={TOP + (isLate ? 66 : 32)} className={styles.words}>
                {growth.refuses ? 'then publishes fail' : 'then removes the oldest'}
              </text>
            </g>
          </>
        )}
      </svg>
    </figure>
  );
}

/** Formats a duration, and omits its smaller unit if that is zero: "7 d", "2 d 20 h". */
function whole(seconds: number): string {
  return formatUptime(seconds * 1_000).replace(/ (0 h|00 min|00 s)$/, '');
}

function summary(growth: Growth): string {
  if (growth.bytesPerSecond === 0) return 'Without traffic, the stream stores nothing.';
  if (growth.ceiling === null || growth.fullAfter === null)
    return `Each replica grows by ${formatLimitBytes(growth.bytesPerSecond * 86_400)} per day, without a limit.`;
  return `Each replica reaches ${formatLimitBytes(growth.ceiling)} after ${formatUptime(growth.fullAfter * 1_000)}. The limit is ${growth.by ?? ''}.`;
}

/** Formats an axis label without its unit, which is shown in the caption: "20", "0.5". */
function axisFigure(bytes: number, factor: number): string {
  const size = bytes / factor;
  return size >= 10 || Number.isInteger(size) ? String(Math.round(size)) : size.toFixed(1);
}

function axisUnit(max: number): [unit: string, factor: number] {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.max(0, Math.min(4, Math.floor(Math.log2(Math.max(1, max)) / 10)));
  return [units[power] ?? 'B', 1024 ** power];
}
