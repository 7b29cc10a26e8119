import { PlannedHandler, PlannedService, type Design } from '#features/design/model/document.ts';
import { changeBetween } from '#features/design/model/edit/change.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { withHandler, withOutput } from '#features/design/model/flow/edit-handlers.ts';
import type { Output } from '#features/design/model/flow/handlers.ts';
import { shareOf, writeShare } from '#features/design/model/flow/quantities.ts';
import { inputsOf } from '#features/design/model/system/inputs.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { ValueField } from '#renderer/features/design/inspector/ValueField.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';

const MAX_INPUTS = 20;
const MAX_PER_INPUT = 10_000;
const VERBS = { requests: 'Asks', publishes: 'Publishes', puts: 'Puts' };

/** The fields of a service that say how many of it work at once. */
export function InstanceFields({ design, service }: { design: Design; service: string }) {
  const declared = design.services?.find(({ name }) => name === service);
  const set = (patch: Partial<PlannedService>): null => change(design, service, (own) => withPatch(own, patch));
  const number = (field: 'instances' | 'concurrency') => (text: string) => {
    const read = PlannedService.shape[field].safeParse(Number(text.trim() || 1));
    return read.success ? set({ [field]: read.data === 1 ? undefined : read.data }) : 'Enter a whole number from 1 on.';
  };
  const setOwn = (text: string): null => {
    const entries = text.split(/[\s,]+/).filter(Boolean);
    return set({ per_instance: entries.length === 0 ? undefined : entries });
  };
  return (
    <>
      <ValueField label="Instances" value={String(declared?.instances ?? 1)} onTake={number('instances')} />
      <ValueField
        label="Concurrency"
        value={String(declared?.concurrency ?? 1)}
        help="Messages that an instance handles at once."
        onTake={number('concurrency')}
      />
      <ValueField
        label="Per instance"
        value={declared?.per_instance?.join(', ') ?? ''}
        placeholder="STREAM/consumer, {placeholder}"
        onTake={setOwn}
      />
    </>
  );
}

/** A section for each input of a service: its work time, its failures, and how many of each output it causes. */
export function HandlerPlans({ canvas: { design, system }, service }: { canvas: Canvas; service: string }) {
  const inputs = inputsOf(system).filter((input) => input.service === service);
  return inputs.slice(0, MAX_INPUTS).map(({ input, handler }) => {
    const planned = design.services?.find(({ name }) => name === service)?.handles?.find((own) => own.input === input);
    const edit = (next: (own: PlannedHandler) => PlannedHandler): null =>
      change(design, service, (own) => withHandler(own, input, next));
    const field = (name: 'work' | 'fails', problem: string) => (text: string) => {
      const read = PlannedHandler.shape[name].safeParse(text.trim() || undefined);
      return read.success ? edit((own) => withPatch(own, { [name]: read.data })) : problem;
    };
    const amount =
      ({ verb, target }: Output) =>
      (text: string) => {
        const perInput = text.includes('%') ? shareOf(text) : Number(text.trim() || NaN);
        return perInput >= 0 && perInput <= MAX_PER_INPUT
          ? edit((own) => withOutput(own, verb, target, perInput))
          : 'Enter a share such as 10%, or a number such as 3.';
      };
    return (
      <Section key={input} title={`For each ${input}`}>
        <ValueField
          label="Work"
          value={planned?.work ?? ''}
          placeholder="none"
          onTake={field('work', 'Enter a duration such as 40ms.')}
        />
        <ValueField
          label="Fails"
          value={handler?.failShare ? writeShare(handler.failShare) : ''}
          placeholder="never"
          onTake={field('fails', 'Enter a share such as 2%.')}
        />
        {handler?.outputs.map((output) => (
          <ValueField
            key={`${output.verb} ${output.target}`}
            label={VERBS[output.verb]}
            value={output.perInput < 1 ? writeShare(output.perInput) : String(output.perInput)}
            help={<span className="mono breaks">{output.target}</span>}
            onTake={amount(output)}
          />
        ))}
      </Section>
    );
  });
}

function change(design: Design, service: string, edit: (own: PlannedService) => PlannedService): null {
  useDesign.getState().change(changeBetween(design, withService(design, service, edit), `Change service ${service}`));
  return null;
}
