import type { InputOf, OutputOf } from '#features/contracts.ts';
import { compareWithLive } from '#features/design/model/compare/compare.ts';
import { environmentOn, inEnvironment } from '#features/design/model/environment.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import { serve, type Caller, type Served } from '#platform/rpc/serve.ts';
import { apply } from '../../contract/apply.ts';
import { mappedAway } from '../../model/apply/mapped-away.ts';
import { refuseTakenSubjects } from '../../model/apply/taken-subjects.ts';
import { afterTargets } from '../../model/rename/phases.ts';
import type { KeptRenames } from '../rename/kept-renames.ts';
import type { Applier } from './applier.ts';
import { withoutRequests } from './apply-design.ts';
import { digestOf, requireShown } from './shown-steps.ts';

interface ApplyParts {
  reader: DesignReader;
  applier: Applier;
  renames: KeptRenames;
  isLab: boolean;
}

/** Compares designs with the cluster, and applies them. */
export function serveApply({ reader, applier, renames, isLab }: ApplyParts): Served<typeof apply> {
  /** Plans the steps that make the cluster match the design. Plans no step that would undo a subject rename. */
  async function plan(input: InputOf<'design.compare'>) {
    const whole = await reader.read(input.design, 'apply');
    const { environment = isLab ? environmentOn(whole, null) : null } = input;
    const planned = inEnvironment(whole, environment);
    const live = await applier.live();
    const followed = renames.follow(planned, live);
    const remove = new Set(input.remove);
    const steps = refuseTakenSubjects(
      await applier.stepsTo([{ design: followed.design, remove }], followed.live),
      followed.live,
    );
    return {
      name: environment === null ? planned.name : `${planned.name} for ${environment}`,
      live,
      followed,
      remove,
      steps,
    };
  }

  async function compare(input: InputOf<'design.compare'>): Promise<OutputOf<'design.compare'>> {
    const { followed, remove, steps } = await plan(input);
    const { design: planned, live, renames } = followed;
    const after = afterTargets(live, [{ design: planned, remove }]);
    return {
      differences: compareWithLive(planned, live),
      steps: steps.map(withoutRequests),
      digest: digestOf(steps),
      renames,
      mappedAway: mappedAway(after.streams, after.mappings),
    };
  }

  function run(input: InputOf<'design.apply'>, by: Caller['actor']): Promise<OutputOf<'design.apply'>> {
    return applier.inTurn(async () => {
      const { name, live, steps } = await plan(input);
      requireShown(steps, input.digest);
      const text = 'id' in input.design ? reader.files.read(input.design.id).text : input.design.text;
      return applier.apply(steps, live, { by, title: `Design ${name}`, text });
    });
  }

  return serve(apply, { 'design.compare': compare, 'design.apply': (input, { actor }) => run(input, actor) });
}
