import { isDeepStrictEqual } from 'node:util';
import type { Connection, ConnectionId } from '#basics/nats/connection.ts';
import type { LabSnapshot, LabSummary } from '#broker/cluster/lab/model/lab.ts';
import type { ValueOf } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { alert as alertPart } from '../contract/alert.ts';
import {
  alertOf,
  disruptionsOf,
  followReport,
  isOnPurpose,
  type Alert,
  type AlertCluster,
  type AlertLevel,
  type AlertTracker,
  type Reported,
  type SetFault,
} from '../model/alert.ts';
import { keyOf, type HealthFinding, type HealthReport } from '../model/report.ts';
import { isOn, snoozeOf, type Snooze } from '../model/snooze.ts';
import { ALERTS_KEY, SNOOZES_KEY } from './store-keys.ts';

/** An alert that is not shown within this time is dropped. */
const FRESH_MS = 60_000;

/**
 * A remote cluster to which Jetlab has connected. Its health `report` is `null` while Jetlab is disconnected from it.
 */
export interface ReportingTarget {
  id: ConnectionId;
  report: ValueSource<HealthReport | null>;
}

interface AlertOptions {
  /** The health report of the lab. */
  report: ValueSource<HealthReport | null>;
  others: ValueSource<readonly ReportingTarget[]>;
  connections: ValueSource<readonly Connection[]>;
  settings: ValueSource<{ alerts: AlertLevel }>;
  summary: ValueSource<LabSummary>;
  faults: ValueSource<SetFault[]>;
  lab: { readonly value: LabSnapshot };
  store: Pick<LabStore, 'read' | 'write'>;
  now?: () => number;
}

/** The alert state of one cluster. */
interface Followed {
  /** The findings that have not yet lasted long enough for a notification. */
  waiting: AlertTracker['waiting'];
  /** Whether the cluster's servers are reporting now. */
  isOpen: boolean;
  leave(): void;
}

const LAB: AlertCluster = { site: null, cluster: null };

/**
 * Notifies the user of health findings while no window shows them. It covers the lab, and each remote cluster that has
 * an open window or is marked as watched. It runs only while a client can show an alert, and never makes Jetlab poll
 * more often.
 */
export class AlertService {
  readonly served: Served<typeof alertPart>;
  readonly #options: AlertOptions;
  readonly #now: () => number;
  readonly #value: Cell<ValueOf<'alert.value'>>;
  readonly #snoozes: Cell<Snooze[]>;
  /**
   * All findings that the user was notified of, including those of servers to which Jetlab is currently not connected.
   */
  #reported: readonly Reported[];
  readonly #followed = new Map<AlertCluster['site'], Followed>();
  #others: readonly ReportingTarget[] = [];
  #labels = new Map<ConnectionId, string>();
  /** The alerts that no client has shown yet, identified by their `Alert.at`. */
  readonly #untaken = new Set<number>();
  #level: AlertLevel = 'off';
  #summary: LabSummary | null = null;
  #faults: readonly SetFault[] = [];

  constructor(options: AlertOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    const { store, settings, summary } = options;
    this.#snoozes = new Cell(store.read(SNOOZES_KEY) ?? []);
    this.#reported = store.read(ALERTS_KEY) ?? [];
    this.#value = new Cell<ValueOf<'alert.value'>>(
      { told: this.#shown, latest: null },
      { onWatched: () => this.#begin() },
    );
    options.connections.tap?.((all) => (this.#labels = new Map(all.map(({ id, label }) => [id, label]))));
    options.others.tap?.((others) => {
      this.#others = others;
      this.#begin();
    });
    summary.tap?.((value) => (this.#summary = value));
    options.faults.tap?.((value) => (this.#faults = value));
    settings.tap?.(({ alerts }) => {
      this.#level = alerts;
      this.#begin();
    });
    this.served = serve(alertPart, {
      'alert.value': () => this.#value,
      'alert.take': ({ at }) => this.#take(at),
      'alert.snoozes': () => this.#snoozes,
      'alert.snooze': (snooze) => this.#snooze(snooze),
      'alert.wake': (alert) => this.#keep(this.#otherSnoozes(alert)),
    });
  }

  /** Subscribes to the reports while alerts are on and a client can show them. */
  #begin(): void {
    const isWanted = this.#level !== 'off' && this.#value.isWatched;
    if (!isWanted) {
      for (const { leave } of this.#followed.values()) leave();
      this.#followed.clear();
      return;
    }
    this.#follow(null, this.#options.report);
    // Skip edges: they belong to the lab, where the user breaks things on purpose.
    for (const { id, report } of this.#others) if (!id.startsWith('edge/')) this.#follow(id, report);
  }

  #follow(targetId: AlertCluster['site'], report: ValueSource<HealthReport | null>): void {
    if (this.#followed.has(targetId)) return;
    const followed: Followed = { waiting: new Map(), isOpen: false, leave: () => undefined };
    this.#followed.set(targetId, followed);
    followed.leave = report.tap?.((value) => this.#observe(targetId, followed, value)) ?? followed.leave;
  }

  #observe(targetId: AlertCluster['site'], followed: Followed, report: HealthReport | null): void {
    followed.isOpen = report !== null && (targetId !== null || this.#isLabUp);
    if (report === null || !followed.isOpen) {
      followed.waiting = new Map();
      return this.#set(this.#reported, null);
    }
    const now = this.#now();
    const alertCluster = targetId === null ? LAB : { site: targetId, cluster: this.#labels.get(targetId) ?? targetId };
    const reported = this.#reported.filter((item) => item.site === targetId);
    const next = followReport({ reported, waiting: followed.waiting }, report, {
      cluster: alertCluster,
      now,
      isNews: (alert) => this.#isNews(alert, targetId, now),
    });
    followed.waiting = next.waiting;
    const at = Math.max(now, (this.#value.value.latest?.at ?? 0) + 1);
    this.#set(
      [...this.#reported.filter((item) => item.site !== targetId), ...next.reported],
      alertOf({ ...next, cluster: alertCluster, at }),
    );
  }

  get #isLabUp(): boolean {
    const phase = this.#summary?.phase;
    return phase === 'ready' || phase === 'degraded' || phase === 'no-quorum';
  }

  #isNews(alert: HealthFinding, targetId: AlertCluster['site'], now: number): boolean {
    const snoozes = this.#snoozes.value.filter((snooze) => snooze.site === targetId);
    const isWanted = alert.severity === 'critical' || alert.severity === this.#level;
    if (!isWanted || snoozeOf(alert, snoozes, now) !== undefined) return false;
    if (targetId !== null) return true;
    const isPlay = this.#summary?.experiment !== null || this.#summary.lesson !== null;
    return !isPlay && !isOnPurpose(alert, disruptionsOf(this.#faults, this.#options.lab.value));
  }

  /**
   * The findings that the user was notified of, for display. Leaves out those of clusters that are not reporting now,
   * because it is unknown whether they still apply.
   */
  get #shown(): Reported[] {
    return this.#reported.filter(({ site }) => site === null || this.#followed.get(site)?.isOpen === true);
  }

  #set(reported: readonly Reported[], alert: Alert | null): void {
    const known = reported.filter(({ site }) => site === null || this.#labels.has(site));
    if (!isDeepStrictEqual(known, this.#reported)) this.#options.store.write(ALERTS_KEY, known);
    this.#reported = known;
    if (alert !== null) this.#untaken.add(alert.at);
    const before = this.#value.value;
    const value = { told: this.#shown, latest: alert ?? before.latest };
    if (!isDeepStrictEqual(value, before)) this.#value.set(value);
  }

  /** Snoozes a finding. When the snooze ends, the user is notified again if the finding still applies. */
  #snooze(snooze: Snooze): void {
    this.#keep([...this.#otherSnoozes(snooze), snooze]);
    this.#set(
      this.#reported.filter((item) => item.site !== snooze.site || keyOf(item) !== keyOf(snooze)),
      null,
    );
  }

  #otherSnoozes(pick: Pick<Snooze, 'site' | 'code' | 'about'>): Snooze[] {
    return this.#snoozes.value.filter((item) => item.site !== pick.site || keyOf(item) !== keyOf(pick));
  }

  #keep(snoozes: Snooze[]): void {
    const now = this.#now();
    const kept = snoozes.filter((snooze) => isOn(snooze, now));
    this.#options.store.write(SNOOZES_KEY, kept);
    this.#snoozes.set(kept);
  }

  #take(at: number): boolean {
    return this.#untaken.delete(at) && this.#now() - at < FRESH_MS;
  }
}
