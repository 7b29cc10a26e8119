import { as } from '../../remarks/wording.ts';

/** The remarks on scripts and their commands. */
export const SHELL_REMARKS = {
  'unparsed-line': as.guessed('Jetlab skips this line, which is no shell command: {error}.'),
  'unparsed-definition': as.missing('Jetlab cannot parse this command: {error}. The design lacks what it adds.'),
  'unknown-syntax': as.assumed('Jetlab does not follow {what}. Compare the design with the script.'),
  'too-many-steps': as.missing(
    'Jetlab stops following this call or loop, which may not end. The design lacks what it adds later.',
  ),
  errexit: as.assumed('This command fails, so set -e ends the script. Jetlab reads on.'),
  'blank-after-backslash': as.assumed(
    'Jetlab takes the line as continued. A shell does not, because there is a blank after the backslash.',
  ),
  'unquoted-wildcard': as.guessed(
    'Jetlab takes > as a wildcard. A shell reads it as a redirection. Put the subject in quotes.',
  ),
  'unquoted-dollar': as.guessed(
    'Jetlab takes {written} as it is written. A shell that gets it outside single quotes reads a variable in it.',
  ),
  'windows-script': as.guessed(
    'This is PowerShell or a batch file. Jetlab follows its quotes, escapes and plain variables, and reads commands much as sh does.',
  ),
  'windows-lines': as.assumed(
    'In PowerShell and batch files, Jetlab follows no conditions, loops or functions. It takes only the commands of {places}.',
  ),
  tasks: as.guessed('The commands belong to tasks. Jetlab takes every task as run.'),

  'empty-default': as.guessed('{variable} has its default, which is empty.'),
  'argument-default': as.guessed('Argument {number} of the script is unknown, so Jetlab takes its default.'),
  'shifted-arguments': as.guessed('Jetlab takes {written} as one argument. Without quotes, it can be none or several.'),
  'other-shell': as.assumed(
    "Jetlab takes the script's value for ${variable}. The command runs in another shell, which has it only if it is passed on.",
  ),
  'unknown-setting': as.detail('{field}, because Jetlab cannot work out {written} there'),
  'unknown-in-subject': as.detail('the value of {written}, which Jetlab cannot work out'),
  'unknown-topic': as.leftOut('Jetlab cannot work out what {written} is.'),

  'may-not-run': as.guessed(
    '{command} may not run, because of a condition, a loop or an exit. Jetlab takes it as run.',
  ),
  'by-choice': as.assumed(
    'An argument or a variable of the environment decides whether these are added. Jetlab takes them all: {places}.',
  ),
  'without-options': as.guessed(
    'Jetlab takes the script as run without options, so its variables keep their defaults.',
  ),
  sourced: as.assumed('{file} can change {variable}. Jetlab takes the value from before.'),
  'early-removal': as.ignored('Jetlab does not follow {command}, after which the script adds more.'),
  'never-called': as.missing('The script never calls {name}. The design lacks what it adds.'),
  'never-runs': as.missing('{command} never runs, because of a condition, an exit or a return before it.'),
  'unused-branch': as.ignored('No call of its function comes to {command}.'),
  'variable-as-tool': as.guessed('Jetlab takes {written} as the nats command.'),
  'unknown-runner': as.assumed('Jetlab does not know whether and when {runner} runs the command. It takes it as run.'),
  'after-script': as.assumed(
    'A shell runs only the first argument after -c, and this one has more. Compare the design with the command.',
  ),
  'through-ssh': as.assumed(
    'Jetlab takes {word} as it is written. With ssh, another shell reads it without its quotes.',
  ),
  'through-xargs': as.missing('Jetlab cannot work out the arguments that xargs gives it.'),
  'unknown-command': as.missing(
    'Jetlab cannot work out the command {command}. Streams and consumers that it adds are missing.',
  ),
  'unread-definition': as.missing('Jetlab does not follow {command} here. The design lacks what it adds.'),
  'unread-change': as.leftOut('Jetlab does not follow {command}. The design lacks what it changes.'),
  'conditional-change': as.ignored(
    'Jetlab does not follow {command}, which may not run. The design lacks what it changes.',
  ),
  'unread-script': as.leftOut('Jetlab did not read {script}. Import that file too.'),
  'stray-options': as.leftOut('Jetlab finds no command for these options. The line before them may lack a backslash.'),
  'other-commands': as.ignored('Jetlab left out the other commands: {places}.'),

  'other-servers': as.assumed(
    '{command} may reach other servers than the first command. The design has both in one cluster.',
  ),
  'other-login': as.assumed(
    '{command} logs in otherwise than the first command, perhaps to another account. The design has both in one account.',
  ),
  'other-brokers': as.assumed(
    'The command may reach other brokers than an earlier one. The design has all topics in one cluster.',
  ),
  'other-domain': as.detail('{option}, because a design has one JetStream domain'),

  'after-dashes': as.missing('After --, the nats command reads no options.'),
  'dry-run': as.ignored('With {option}, it creates nothing.'),
  'placeholder-name': as.ignored('A name with < or > is a placeholder.'),
  'no-stream': as.missing('Jetlab finds no stream of the consumer.'),
  'no-name': as.missing('Jetlab finds no name of the {kind}.'),
  'bucket-name': as.missing('The name of a bucket can have only letters, digits, - and _.'),
  'comma-list': as.assumed(
    'Jetlab takes {option} {value} as a list. The nats command makes one literal {one} of it, with the comma. Repeat {option} for each {each}.',
  ),
  'zero-setting': as.changed('{zeros}'),
  'unread-option': as.detail('{option}'),
  'repeated-option': as.detail('the earlier --{option}, because the nats command refuses an option that is repeated'),
  'empty-option': as.detail('--{option}, which has no value'),
  'stray-argument': as.detail('the argument {word}'),
  'half-transform': as.detail('{field}, because the nats command refuses it without both a source and a destination'),
  'ignored-replay': as.detail('--replay original, which the nats command ignores for a push consumer with --defaults'),
  'pull-and-target': as.detail('--pull, which contradicts --target'),
  'unset-max-pending': as.detail('--max-pending -1, which the nats command takes as not set'),

  'unread-config': as.missing('Jetlab cannot read its name and settings.'),
  'config-not-found': as.detail('its file, which is not in the script or beside it'),
  'config-computed': as.detail('its file, which a program or a condition may change'),
  'config-no-json': as.detail('its file, which is not JSON as it is written'),
  'config-by-name': as.guessed(
    'Jetlab finds {path} by its name. The command may get another file: an earlier one, or one of another folder or machine.',
  ),
  'conditional-file': as.guessed('The script writes {path} only under a condition. Jetlab takes it as written.'),
  'config-part': as.detail('{part} in its file'),
  'config-misfit': as.detail('{key} in its file, because {path} must be {expected}'),
  'config-twice': as.detail('{key} in its file, because {field} is already set'),
  'config-foreign-field': as.detail('{key} in its file, which is no field of the server'),
  'beside-config': as.detail('{option} beside --config'),
  'name-without-durable': as.detail('the name {name}, because its file has no durable_name'),
  'name-beside-durable': as.detail('the name {name} in its file, which differs from its durable name'),
  'unused-config': as.missing(
    '{name} has the configuration of a stream or consumer that no command adds. Import it by itself.',
  ),

  'topic-twice': as.assumed('{topic} is created twice, with different retention. The design has keep {keep}.'),
  'topic-settings': as.ignored('Jetlab left out these settings of topics: {places}.'),

  'compose-dollar': as.guessed(
    'Jetlab takes {written} as it is meant for the container. Compose reads a variable in it. Write $$ for $.',
  ),
  'compose-no-shell': as.guessed('Jetlab takes {key} as a script. Compose does not give it to a shell by itself.'),
  'text-as-script': as.assumed('Jetlab takes the text of {key} as run.'),
  'helm-hook': as.assumed('Helm runs the command only for {hook}. Jetlab takes it as run.'),
  'unread-includes': as.leftOut('Jetlab did not read the files of {key}.'),
  'unread-texts': as.leftOut('Jetlab takes no streams or subjects from {places}.'),
};
