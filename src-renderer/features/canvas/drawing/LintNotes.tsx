import { Button as AriaButton } from 'react-aria-components/Button';
import { LINT_RULES } from '#features/design/model/lint/catalogue.ts';
import type { ViolationTarget } from '#features/design/model/lint/violation.ts';
import type { Point } from '#features/design/model/system/drawing.ts';
import { applyFix, useLint } from '#renderer/features/design/lint/lint-store.ts';
import type { PlainViolation } from '#renderer/features/design/lint/plain-violation.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import styles from './Notes.module.css';
import type { Scene } from './scene.ts';

/** If more core NATS lines than this have a lint violation, each gets only a small icon instead of a box with text. */
const MAX_CALLOUTS = 2;
/** The smallest y of a callout's centre at which the callout does not cover the column headings. */
const MIN_CALLOUT_Y = 62;
/**
 * How far the icon of a lint violation on a line moves down while the design plays. Play shows the measured rate in the
 * middle of the line, where the icon would cover it.
 */
const FIGURE_CLEARANCE = 20;

/** Shows each lint error and warning on the box or line that it concerns, with its fixes. */
export function LintNotes({ scene, isPlaying }: { scene: Scene; isPlaying: boolean }) {
  const violations = useLint((state) => state.report?.violations) ?? [];
  const placed = violations.flatMap((violation) => {
    const spot = violation.severity === 'note' ? null : spotOf(scene, violation);
    return spot ? [{ violation, spot }] : [];
  });
  const groups = [...Map.groupBy(placed, ({ spot }) => spot.key).values()];
  const hasCallouts = !isPlaying && placed.filter(({ spot }) => spot.isOnLane).length <= MAX_CALLOUTS;
  return groups.map(([first, ...others]) => {
    if (!first) return null;
    const { key, x, y, isOnLane, isOnLine } = first.spot;
    const isCallout = isOnLane && hasCallouts && others.length === 0;
    const top = isCallout ? Math.max(y, MIN_CALLOUT_Y) : isOnLine && isPlaying ? y + FIGURE_CLEARANCE : y;
    const all = [first, ...others].map(({ violation }) => violation);
    return (
      <div key={key} className={cx(styles.note, 'nopan')} style={{ left: x, top }} data-lint={first.violation.severity}>
        {isCallout ? <Callout violation={first.violation} /> : <Mark violations={all} />}
      </div>
    );
  });
}

function Callout({ violation }: { violation: PlainViolation }) {
  return (
    <div className={styles.callout} title={violation.text}>
      <span className="line">
        <Icon name="warn" size={14} label={violation.severity} />
        {LINT_RULES[violation.rule].title}
      </span>
      <Fixes violation={violation} max={1} />
    </div>
  );
}

function Mark({ violations }: { violations: readonly PlainViolation[] }) {
  const isError = violations.some(({ severity }) => severity === 'error');
  const label = violations.map(({ severity, text }) => `${severity}: ${text}`).join('\n');
  return (
    <Popover
      label="Lint"
      trigger={
        <AriaButton className={cx(styles.mark)} aria-label={label}>
          <Icon name={isError ? 'error' : 'warn'} size={12} />
        </AriaButton>
      }
    >
      <div className={styles.list}>
        {violations.map((violation) => (
          <div key={violation.at} className="grid gap-6">
            <strong>{LINT_RULES[violation.rule].title}</strong>
            <p className="breaks">{violation.text}</p>
            <Fixes violation={violation} max={3} />
          </div>
        ))}
      </div>
    </Popover>
  );
}

function Fixes({ violation, max }: { violation: PlainViolation; max: number }) {
  return (
    <span className="chips">
      {violation.fixes.slice(0, max).map(({ title }, at) => (
        <Button key={title} size="sm" icon="fix" onPress={() => void applyFix(violation, at)}>
          {title}
        </Button>
      ))}
    </span>
  );
}

interface Spot extends Point {
  key: string;
  /**
   * Whether the spot is where a core NATS line crosses the column of streams. That is the only place with space for a
   * callout.
   */
  isOnLane: boolean;
  isOnLine: boolean;
}

/** Returns where to draw a violation: on the line to the service that it names, or else at the corner of its box. */
function spotOf(scene: Scene, { target, service }: PlainViolation): Spot | null {
  const [from, to] = [keyOf(target), `service ${service}`];
  const link = scene.drawing.links.find(({ lines }) => lines.some((line) => line.from === from && line.to === to));
  // By flow, the middle of a link has its rate.
  if (link && scene.drawing.isFlow)
    return { key: link.key, x: link.middle.x + 34, y: link.middle.y, isOnLane: false, isOnLine: false };
  if (link) return { key: link.key, ...link.middle, isOnLane: link.to.startsWith('lane'), isOnLine: true };
  const domain = scene.canvas.system.subjects.find(({ name }) => `subject ${name}` === from)?.domain;
  const item = scene.item(from ?? '') ?? scene.item(`domain ${domain}`);
  if (!item) return null;
  const isCard = scene.cardOf(item)?.key === item.key;
  // Subjects that are drawn smaller than a full row are too close together for notes. Put the note on the card that
  // contains the subject instead.
  const box = isCard || item.height >= 22 ? item : (scene.cardOf(item) ?? item);
  return { key: box.key, x: box.x, y: box.y + (isCard ? 0 : 11), isOnLane: false, isOnLine: false };
}

function keyOf(target: ViolationTarget): string | undefined {
  switch (target.is) {
    case 'subject':
    case 'mapping':
      return `subject ${target.subject}`;
    case 'branch':
      return `domain ${target.path}`;
    case 'stream':
      return `stream ${target.stream}`;
    case 'consumer':
      return `consumer ${target.stream}/${target.consumer}`;
    case 'service':
      return `service ${target.service}`;
    case 'placeholder':
    case 'role':
      return undefined;
  }
}
