import { consumerName, type Design } from '#features/design/model/document.ts';
import { environmentOn, ownValues, withValues, type Configured } from '#features/design/model/environment.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { checkAssets } from '#features/design/model/wiring/check-assets.ts';
import { readThroughConsumer } from '#features/design/model/wiring/cures.ts';
import { only } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import type { BalanceRow, Cure, Loss } from './balance.ts';

/** The edit that prevents a loss. `null` if there is none, or if the design has it already. */
export function cureOf(canvas: Canvas, { cure }: Pick<Loss, 'cure'>): OffersOrRefusal | null {
  if (cure === null) return null;
  if (cure.kind === 'read-through-consumer') {
    const isOverCore = canvas.system.routes.some(
      ({ subject, reader, stores }) =>
        // Exclude requests: a stream would answer a request with its ack before the reader can reply.
        subject.planned.kind !== 'request' &&
        subject.name === cure.subject &&
        reader?.name === cure.service &&
        stores.length === 0,
    );
    return isOverCore ? readThroughConsumer(canvas, cure.subject, cure.service) : null;
  }
  const design = cured(canvas.design, cure);
  if (JSON.stringify(design) === JSON.stringify(canvas.design)) return null;
  const [name, element]: [string, ElementId] =
    cure.kind === 'change-stream'
      ? [cure.stream, `stream ${cure.stream}`]
      : [cure.consumer, `consumer ${cure.stream}/${cure.consumer}`];
  const effect = `change ${Object.keys(cure.fields).join(' and ')} of ${name}`;
  return checkAssets(canvas.design, design) ?? only(canvas, cure.label, effect, () => ({ design, element }));
}

/** Returns the balance with `cure` set to `null` wherever that edit cannot be applied to the design. */
export function withPossibleCures(canvas: Canvas, balance: readonly BalanceRow[]): BalanceRow[] {
  const isPossible = (loss: Loss): boolean => 'offers' in (cureOf(canvas, loss) ?? {});
  return balance.map((row) => ({
    ...row,
    losses: row.losses.map((loss) => (isPossible(loss) ? loss : { ...loss, cure: null })),
  }));
}

function cured(design: Design, cure: Exclude<Cure, { kind: 'read-through-consumer' }>): Design {
  const environment = environmentOn(design, null);
  const changed = <T extends Configured>(item: T): T =>
    Object.entries(cure.fields).reduce((next, [field, value]) => {
      const common = withValues(next, null, { [field]: value ?? undefined });
      // If the design overrides the field for the environment that runs on the lab, remove the override, because it
      // would hide the new common value.
      return field in ownValues(next, environment) ? withValues(common, environment, { [field]: undefined }) : common;
    }, item);
  if (cure.kind === 'change-stream') {
    return {
      ...design,
      streams: design.streams.map((stream) => (stream.name === cure.stream ? changed(stream) : stream)),
    };
  }
  const consumers = design.consumers.map((consumer) =>
    consumer.stream === cure.stream && consumerName(consumer) === cure.consumer ? changed(consumer) : consumer,
  );
  return { ...design, consumers };
}
