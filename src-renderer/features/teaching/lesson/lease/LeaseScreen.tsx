import { Fragment, type CSSProperties, type ReactNode } from 'react';
import type { CallFilter } from '#broker/observe/call/model/call-log.ts';
import type { Call } from '#broker/observe/call/model/call.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { usePresent } from '#renderer/state/now.ts';
import { pointMark } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { axisOf, leasesOf, type Lease } from './leases.ts';
import styles from './LeaseScreen.module.css';

/** The names and the TTL are those of the lesson `two-holders` and its sample programs. */
const HOLDERS = ['holder-a', 'holder-b'];
const LOCK = '$KV.LAB_locks.lock';
const PRICES = '$KV.LAB_prices';
const TTL_MS = 5_000;
/** An hour of renewals. */
const MAX_CALLS = 3_600;
const TICKS_MS = [5_000, 10_000, 30_000, 60_000, 300_000, 1_800_000];

/** Places the time from `from` to `to` on the axis. */
type Place = (from: number, to?: number) => CSSProperties;

/** Shows who had the lock and who wrote which price on one time axis, from the calls of the two sample programs. */
export function LeaseScreen({ keys }: { keys: readonly ('plain' | 'fenced')[] }) {
  const run = useTopic('lesson.run', null);
  const since = run?.startedAt ?? 0;
  const now = usePresent(250);
  const leases = leasesOf(useCalls({ subject: LOCK, outcome: 'stored', since }), TTL_MS);
  const writes = useCalls({ subject: `${PRICES}.*`, since }).filter(({ operation }) => operation !== 'get key');
  const axis = axisOf(leases, writes, now);
  const percent = (at: number) =>
    (100 * (Math.min(Math.max(at, axis.from), axis.to, now) - axis.from)) / (axis.to - axis.from);
  const place: Place = (from, to = now) => ({ left: `${percent(from)}%`, width: `${percent(to) - percent(from)}%` });
  const tick = TICKS_MS.find((ms) => (axis.to - axis.from) / ms <= 8) ?? Infinity;
  const ticks = Array.from({ length: Math.ceil((axis.to - axis.from) / tick) }, (_, index) => index * tick);
  return (
    <div className={styles.screen}>
      <ScreenBar title="Who holds the lock" />
      {leases.length === 0 ? (
        <EmptyState icon="clock" title="Nobody has taken the lock">
          The lesson “Two holders of one lock” shows its programs here.
        </EmptyState>
      ) : (
        <figure className={styles.lanes} {...(keys.length > 1 ? pointMark('lease.fenced') : pointMark('lease.plain'))}>
          <Lane name="lock" note="the lease on the server">
            {leases.map(({ holder, from, renewedAt, to }) => (
              <Fragment key={from}>
                <Bar style={place(from, to > now && now - renewedAt < TTL_MS / 2 ? now : renewedAt)} holder={holder}>
                  {holder}
                </Bar>
                {now - renewedAt >= TTL_MS / 2 && (
                  <Bar style={place(renewedAt, to)} holder={holder} className={styles.expiring}>
                    expires
                  </Bar>
                )}
              </Fragment>
            ))}
          </Lane>
          {HOLDERS.map((holder) => (
            <Lane key={holder} name={holder} note="what it believes">
              {leases.map(
                (lease) => lease.holder === holder && <Belief key={lease.from} lease={lease} place={place} now={now} />,
              )}
            </Lane>
          ))}
          {keys.map((key) => (
            <Lane key={key} name={key} note={key === 'plain' ? 'the price' : 'the price, with a condition'}>
              <Prices
                writes={writes.filter(({ subject }) => subject === `${PRICES}.${key}`)}
                leases={leases}
                place={place}
              />
            </Lane>
          ))}
          <div className={styles.axis} aria-hidden="true">
            {ticks.map((ms) => (
              <span key={ms} style={{ left: `${(100 * ms) / (axis.to - axis.from)}%` }}>
                {ms / 1_000} s
              </span>
            ))}
          </div>
        </figure>
      )}
    </div>
  );
}

function useCalls(filter: CallFilter): readonly Call[] {
  return useTopic('calls.page', { filter: { ...filter, kind: 'kv', all: true }, limit: MAX_CALLS })?.calls ?? [];
}

function Lane({ name, note, children }: { name: string; note: string; children: ReactNode }) {
  return (
    <div className={styles.lane} role="group" aria-label={`${name}: ${note}`}>
      <p>
        <b className="mono">{name}</b>
        {note}
      </p>
      <div className={styles.track}>{children}</div>
    </div>
  );
}

interface BarProps {
  style: CSSProperties;
  holder: string;
  className?: string | false | undefined;
  children: ReactNode;
}

function Bar({ style, holder, className, children }: BarProps) {
  return (
    <span className={cx(styles.bar, holder === HOLDERS[1] && styles.second, className)} style={style}>
      <span>{children}</span>
    </span>
  );
}

/** A holder learns that its lease is over only when the server refuses its next renewal. */
function Belief({ lease, place, now }: { lease: Lease; place: Place; now: number }) {
  const { holder, from, renewedAt, to } = lease;
  const filter = { program: holder, subject: LOCK, outcome: 'conflict', since: renewedAt, all: true } as const;
  const isOver = to < now;
  const refused = useTopic('calls.page', { filter: isOver ? filter : { ids: [] }, offset: 0, limit: 1 })?.calls[0];
  return (
    <>
      <Bar style={place(from, to)} holder={holder}>
        has the lock
      </Bar>
      {isOver && (
        <Bar style={place(to, refused?.at)} holder={holder} className={styles.wrong}>
          still believes it
        </Bar>
      )}
    </>
  );
}

/** Each stored price lasts until the next one. A write that the server refused is a mark on them. */
function Prices({ writes, leases, place }: { writes: readonly Call[]; leases: readonly Lease[]; place: Place }) {
  const stored = writes.filter(({ outcome }) => outcome === 'stored');
  const hadLock = ({ program, at }: Call) =>
    leases.some(({ holder, from, to }) => holder === program && from <= at && at <= to);
  return (
    <>
      {stored.map((call, index) => (
        <Bar
          key={call.id}
          style={place(call.at, stored[index + 1]?.at)}
          holder={call.program}
          className={!hadLock(call) && styles.wrong}
        >
          <Price call={call} />
        </Bar>
      ))}
      {writes.map(
        (call) =>
          call.outcome === 'conflict' && (
            <span key={call.id} className={styles.refused} style={{ left: place(call.at).left }}>
              <Price call={call} /> refused
            </span>
          ),
      )}
    </>
  );
}

/** The price that a call wrote: the whole payload, or the field `price` beside the token. */
function Price({ call }: { call: Call }) {
  const payload = useAnswer('calls.detail', { id: call.id }).answer?.frames[0]?.payload ?? '';
  const text = atob(payload);
  return <b className="mono">{/^\{"price":"([^"]*)"/.exec(text)?.[1] ?? text}</b>;
}
