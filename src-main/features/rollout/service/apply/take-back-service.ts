import { commandError } from '#basics/errors/command-errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { Target } from '#features/target/service/target.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { applied } from '../../contract/applied.ts';
import type { Applied, AppliedRecord, TakeBackPlan } from '../../model/applied.ts';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import { formatRestore } from '../../model/apply/restore-text.ts';
import { changedSince, endedByTakeBack, takeBackPlan, takenSince } from '../../model/apply/take-back.ts';
import { isRelay } from '../../model/rename/relay.ts';
import type { ApplyReport } from '../../model/reports.ts';
import type { KeptRenames } from '../rename/kept-renames.ts';
import type { AppliedLog } from './applied-log.ts';
import type { Applier } from './applier.ts';
import { withoutRequests } from './apply-design.ts';
import { fromWhereItWas, type StreamSnapshots } from './kept-assets.ts';
import { digestOf, requireShown } from './shown-steps.ts';
import { streamPositions } from './stream-positions.ts';

interface TakeBackOptions {
  target: Target;
  applier: Applier;
  renames: KeptRenames;
  log: AppliedLog;
  keeper: StreamSnapshots;
}

/** Lists the recorded applies, and undoes them. */
export class TakeBackService {
  readonly served: Served<typeof applied>;
  readonly #options: TakeBackOptions;

  constructor(options: TakeBackOptions) {
    this.#options = options;
    const { log } = options;
    this.served = serve(applied, {
      'applied.list': () => log.list,
      'applied.plan': async ({ id }) => {
        const { steps, remarks, questions } = await this.#plan(log.read(id));
        return { steps: steps.map(withoutRequests), digest: digestOf(steps), remarks, questions };
      },
      'applied.takeBack': ({ id, digest }, { actor }) => this.#takeBack(log.read(id), actor, digest),
    });
  }

  async #takeBack(record: AppliedRecord, by: Actor, digest: string | undefined): Promise<ApplyReport> {
    if (record.takenBackAt !== null) {
      throw commandError('not-allowed', {
        reason: 'this apply was already taken back',
        wayOut: 'To apply it again, take back the apply that took it back.',
      });
    }
    const { applier, log } = this.#options;
    return applier.inTurn(async () => {
      const { steps, live } = await this.#plan(record);
      requireShown(steps, digest);
      const about = { by, title: `Taken back: ${record.title}`, takesBack: record.id };
      const report = await applier.apply(steps, live, about);
      const isBack = report.outcome === 'applied' || report.outcome === 'nothing-to-do';
      if (isBack) log.takenBack(record.id, Date.now());
      return report;
    });
  }

  async #plan(
    record: AppliedRecord,
  ): Promise<Omit<TakeBackPlan, 'steps' | 'digest'> & { steps: ApplyStep[]; live: LiveAssets }> {
    const { applier, keeper, log, renames, target: site } = this.#options;
    const phase = log.phaseOf(record);
    if (phase !== null) this.#requireInOrder(record, phase);
    const live = await applier.live();
    const isThere = new Set([...live.streams.map(({ name }) => name), ...live.silent]);
    const snapshots = new Map(
      Object.entries(record.snapshots).filter(([stream, id]) => !isThere.has(stream) && keeper.has(id)),
    );
    const positions = await streamPositions(site.run.account, live);
    const target = takeBackPlan(record.touched, live, { restored: new Set(snapshots.keys()), positions });
    target.design.consumers = target.design.consumers.map((consumer) => {
      const was = record.positions[`${consumer.stream}/${consumer.durable_name}`];
      return was === undefined
        ? consumer
        : { ...consumer, ...fromWhereItWas(consumer, { of: 'consumer', ...was }), stream: consumer.stream };
    });
    // Adapt the design to the renames that have begun, so that undoing an older apply does not restore old names.
    const { design } = renames.follow(target.design, live, phase?.rename);
    const steps = (await applier.stepsTo([{ ...target, design }], live)).map((step): ApplyStep => {
      const snapshot = snapshots.get(step.name);
      if (step.kind !== 'stream' || step.does !== 'create' || snapshot === undefined) return step;
      const messages = formatCountOf(record.messages[step.name] ?? 0, 'message');
      return {
        ...step,
        title: `Restore stream ${step.name} with ${messages}`,
        request: { do: 'put-back', stream: step.name, snapshot },
      };
    });
    // Find the steps that delete a relay stream, to run them first. A relay republishes messages under the old name, so
    // a stream that captures that name again would store them a second time.
    const relays = steps.filter(({ name, does }) => isRelay(name) && does === 'delete');
    const lost = Object.entries(record.messages).filter(([stream, count]) => count > 0 && !snapshots.has(stream));
    return {
      live,
      steps: [...relays, ...steps.filter((step) => !relays.includes(step))],
      // A step on a relay stream needs no confirmation, because the relay's messages are copies.
      questions: steps.flatMap(({ kind, name, title, question, skips }) => {
        if (skips !== undefined) return [{ name, text: `${skips}.` }];
        return kind === 'stream' && question !== undefined && !isRelay(name)
          ? [{ name, text: `${title}. ${question}` }]
          : [];
      }),
      remarks: [
        ...(relays.length > 0 ? ['Subscribers of the old name can miss messages for a moment.'] : []),
        // A phase of a rename keeps its messages by a mapping.
        ...(phase === null ? endedByTakeBack({ ...target, design }, live) : []),
        ...changedSince(record.touched, live).map((what) => `Changed since then: ${what}.`),
        ...takenSince(record.touched, live),
        ...lost.map(([stream]) => {
          if (!isThere.has(stream)) return `${stream} comes back without its messages: there is no snapshot of it.`;
          const snapshot = record.snapshots[stream];
          const restore = snapshot !== undefined && keeper.has(snapshot) ? ` ${formatRestore(stream, snapshot)}` : '';
          return `Messages that ${stream} lost then do not come back.${restore}`;
        }),
      ],
    };
  }

  /**
   * Throws unless the phases of a subject rename are undone last first, and redone in their original order. In any
   * other order, streams would listen on subjects that no message has any more.
   */
  #requireInOrder(record: Applied, phase: Applied): void {
    const others = this.#options.log
      .now()
      .filter(({ id, rename, report }) => id !== phase.id && rename !== null && report.outcome === 'applied')
      .filter(({ rename }) => rename?.from === phase.rename?.from && rename?.to === phase.rename?.to);
    const isAgain = phase.takenBackAt !== null && record.id !== phase.id;
    const isOutOfOrder = others.some(({ at, takenBackAt }) =>
      at > phase.at ? takenBackAt === null : isAgain && takenBackAt !== null && takenBackAt > (phase.takenBackAt ?? 0),
    );
    if (!isOutOfOrder) return;
    throw commandError('not-allowed', {
      reason: 'another phase of this rename comes first',
      wayOut: 'Phases are taken back in reverse order. The rename shows which one is next.',
    });
  }
}
