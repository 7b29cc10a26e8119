import { as } from '../../remarks/wording.ts';

/** The remarks on designs, and on the streams in a project's own YAML or JSON. */
export const DESIGN_REMARKS = {
  'project-misplaced': as.missing('Jetlab reads consumers only inside a stream, or at the top level of the file.'),
  'project-no-name': as.missing('Jetlab finds no stream with a name here.'),
  'project-no-consumers': as.missing('Jetlab reads them only if it finds in each a name, and a filter or a policy.'),
  'project-lacks': as.missing('The design lacks {names}.'),
  'design-misfit': as.leftOut('{path} of {name} cannot be applied as it is written. The server takes {expected}.'),
  'design-permission': as.leftOut('{permission} has no effect. The fields here are allow and deny.'),
  'design-problem': as.leftOut('{mistake}.'),
  'design-alias': as.leftOut('{key} of {name} has no effect. A design calls it {field}.'),
  'project-other-stream': as.detail('its {key}, which is not {stream}'),
  'project-odd-name': as.detail('its name, which is no text'),
  'design-unknown-field': as.assumed(
    '{key} of {name} is no field of a {kind} that Jetlab knows, and a server may refuse it. The design keeps it as it is.',
  ),
  'design-consumers': as.assumed('{name} has the field consumers. A design lists consumers at its top level.'),
  'design-merge': as.assumed('<< of {name} has no effect. A design does not merge fields. Write them out.'),
  'design-newer': as.assumed('{mistake}.'),
  'design-amount': as.assumed('{key} is {value}, {doubts}. Jetlab reads it by the rules of a design.'),
  'design-odd-amount': as.assumed('Jetlab cannot read {key} {value} as {expected}. It follows the rules of a design.'),
  'project-other-key': as.assumed(
    'Jetlab takes what is under {path} as {kind}s in use. The design does not have that key.',
  ),
  'project-further-list': as.assumed('This is a further list of streams. The design has all in one cluster.'),
  'project-among-streams': as.assumed('Jetlab takes {name} as a stream, because it stands among streams.'),
  'project-unknown-stream': as.assumed('Jetlab takes {stream} as the name of a stream. None of the file has it.'),
  'project-empty-durable': as.assumed('Jetlab takes {name} as durable, although its durable name is empty.'),
  'project-key-as-name': as.assumed('Jetlab takes the key {label} as the name of a {is}.'),
  'project-second-name': as.ignored('name {name}, which differs from durable_name', { isPhrase: true }),
  'project-lost-key': as.ignored('The design has {became} without its key {label}.'),
  'project-field': as.ignored('{key}', { isPhrase: true }),
};
