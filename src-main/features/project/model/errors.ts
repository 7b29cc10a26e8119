import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'project-missing': (d: { folder: string }) => ({
    message: `There is no jetlab.yaml with the line "jetlab: project" in ${d.folder} or above it.`,
    help: '`jetlab init` writes one. If you have an empty one or one without that line, add the line.',
  }),
  'project-exists': (d: { file: string }) => ({
    message: `${d.file} exists already.`,
    help: 'Edit it, or delete it first.',
  }),
  'test-project-missing': (d: { file: string }) => ({
    message: `There is no ${d.file}.`,
    help: 'The option `project` is the folder of a jetlab.yaml. A relative path begins in the working directory.',
  }),
  'test-project-refused': (d: { source: string; reason: string; remedy: string }) => ({
    message: `${d.source}: ${d.reason}.`,
    help: d.remedy,
  }),
  'set-up-refused': (d: {
    what: string;
    does: string;
    reason: string;
    mayBeBlocked: boolean;
    mayNeedConfirm: boolean;
    steps: string | null;
  }) => ({
    message: `Jetlab cannot ${d.does} ${d.what}: ${d.reason.replace(/\.$/, '')}.`,
    help:
      d.steps ??
      `Correct the file, and repeat \`jetlab up\`.${d.mayBeBlocked ? ' If it needs the other changes, add --apply.' : ''}` +
        (d.mayNeedConfirm ? ' If it needs the other changes, confirm them.' : ''),
  }),
  'set-up-unconfirmed': (d: { what: string; does: string; name: string; question: string }) => ({
    message: `Jetlab does not ${d.does} ${d.what} until you confirm it. ${d.question}`,
    help: `To do it, add --confirm ${d.name}.`,
  }),
  'set-up-no-leader': (d: { streams: string[] }) => ({
    message: `Jetlab could not compare ${d.streams.join(', ')} with the lab, because no leader answers.`,
    help: 'Start the nodes that are down, and repeat `jetlab up`.',
  }),
  'set-up-not-replicated': (d: { stream: string; node: string; replicas: number }) => ({
    message: `${d.stream} should have ${d.replicas} replicas, but is still only on ${d.node}. It may refuse messages.`,
    help: `Start the nodes that are down, if any. Otherwise \`jetlab restart ${d.node}\` lets the server finish the change.`,
  }),
  'set-up-replicas-unchecked': (d: { stream: string }) => ({
    message: `${d.stream} has had no leader since its replicas were changed, so Jetlab could not check them.`,
    help: `\`jetlab why ${d.stream}\` looks for the cause.`,
  }),
  'set-up-stopped': (d: { reason: string }) => ({
    message: `The set-up stopped with only a part of its changes made: ${d.reason.replace(/\.$/, '')}.`,
    help: '`jetlab design history` shows which. Repeat `jetlab up` to go on.',
  }),
  'set-up-keys-missing': (d: { bucket: string; file: string; present: number; total: number }) => ({
    message: `${d.bucket} has only ${d.present} of the ${d.total} keys of ${d.file}.`,
    help: `\`jetlab kv import ${d.bucket} ${d.file} --dry-run\` names the others.`,
  }),
  'set-up-message-failed': (d: { reason: string; isSent: boolean }) => ({
    message: `${d.reason.replace(/\.$/, '')}.`,
    help: d.isSent ? 'A message of it has arrived, so no set-up repeats it.' : 'The next set-up tries it again.',
  }),
  'environment-unknown': (d: { name: string; known: string[] }) => ({
    message: `The project has no environment ${d.name}.`,
    help: d.known.length === 0 ? 'Add it to environments in jetlab.yaml.' : `It has ${d.known.join(', ')}.`,
  }),
  'request-missing': (d: { path: string }) => ({
    message: `There is no request in ${d.path}.`,
    help: 'A request is a YAML file that begins with jetlab: request. See docs/requests.md.',
  }),
  'request-changed': (d: { path: string }) => ({
    message: `Another program has changed ${d.path} since you opened it.`,
    help: 'Open the file again to see the other text, or save yours over it.',
  }),
  'request-file-too-large': (d: { path: string; size: string }) => ({
    message: `${d.path} has ${d.size}, and a request can have 200 kB.`,
    help: 'Put the body into a file beside the request, and name it with bodyFile.',
  }),
  'environment-other-connection': (d: { name: string; context: string; given: string }) => ({
    message: `The environment ${d.name} works on the connection ${d.context}, but --context names ${d.given}.`,
    help: 'Leave out one of --env and --context. Nothing was sent.',
  }),
  'environment-without-connection': (d: { name: string; context: string }) => ({
    message: `The environment ${d.name} works on the connection ${d.context}, and this computer has none of that name.`,
    help: `Make it with \`nats context add ${d.context}\`, or under Connect > Other clusters. Nothing was sent.`,
  }),
  'keychain-missing': (d: { name: string }) => ({
    message: 'The keychain of this computer does not answer.',
    help: `Unlock it, or set the environment variable ${d.name} instead.`,
  }),
  'case-file-unreadable': (d: { path: string; reason: string }) => ({
    message: `Jetlab cannot open the case ${d.path}: ${d.reason}.`,
    help: 'Ask for the file again. `jetlab case save` writes one.',
  }),
  'mock-missing': (d: { path: string }) => ({
    message: `There is no mock in ${d.path}.`,
    help: 'A mock is a YAML file that begins with jetlab: mock. See docs/mocks.md.',
  }),
};

/** Creates an error about projects. */
export const projectError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    project: typeof catalogue;
  }
}
