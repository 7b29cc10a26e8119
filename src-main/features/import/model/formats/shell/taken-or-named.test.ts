import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const A = 'nats stream add A --subjects a.x\n';
const B = 'nats stream add B --subjects b.x';
const namesOf = (text: string): string[] => read(text).design.streams.map(({ name }) => name);
const compose = (service: string): string => `services:\n  a:\n    command: ${A}  b:\n    ${service}\n`;
const nack = (spec: string): string =>
  `apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nmetadata: { name: a }\nspec:\n  ${spec}\n`;
const WHOLE = 'name: A\n  subjects: [a.x]\n  storage: file';
const TERRAFORM = 'resource "jetstream_stream" "a" {\n  name = "A"\n  subjects = ["a.x"]\n}\n';

test.each([
  [2, 'stream add B', `${A}n stream add B --subjects b.x`],
  [2, 'stream add B', `${A}echo \`n stream add B -f\``],
  [2, 'stream add B', `${A}CMD ["nats", "stream", "add", "B"]`],
  [1, 'stream add B', `for s in A C; do nats stream add $s --subjects $s.x; done; n stream add B`],
  [2, 'consumer add A', `for c in x y; do nats consumer add A $c --pull; done\nn consumer add A z\n${A}`],
  [2, 'stream add B', `nats stream add BB --subjects a.x\nn stream add B`],
  [2, '$JS.API.STREAM.CREATE.B', `${A}nats req '$JS.API.STREAM.CREATE.B' '{}'`],
  [5, 'nats stream edit', compose('command: [nats, stream, edit, A]')],
  [6, 'nats kv edit', compose('args:\n      - kv\n      - edit\n      - B')],
  [
    7,
    'stream add B',
    `${TERRAFORM}resource "null_resource" "b" {\n  provisioner "local-exec" {\n    command = "${B}"\n  }\n}\n`,
  ],
  [10, 'stream add B', `${nack(WHOLE)}---\nkind: Job\nrun: ${B}\n`],
])('line %i is named for %s, which no importer has read', (line, words, text) => {
  expect(gapsOf(text)).toContain(`Left out, line ${line}: Jetlab does not follow ${words}`);
});

test.each([
  'js.AddStream(&nats.StreamConfig{Name: "A", Subjects: []string{"a.*"}})',
  'await jsm.streams.add({ name: "A", subjects: ["a.>"] });',
])('the call %s is named, and not interpreted', (call) => {
  const text = `const Subject = "a.x"\n${call}`;

  expect(namesOf(text)).toEqual([]);
  expect(gapsOf(text)).toContain('Left out, line 2: The program creates streams or consumers');
});

test.each([
  `${A}nats stream ls\nnats stream info A\nnats account info\n`,
  `${A}# ${B}\necho "next: ${B}"\ncat <<EOF\n${B}\nEOF\n`,
  `${A}LATER="${B}"`,
  `${A}read -d '' HELP <<EOF\n${B}\nEOF\n`,
  `x-b: &b\n  command: ${B}\nservices:\n  a:\n    <<: *b\n    command: ${A}`,
  `${A}<#\n${B}\n#>\n`,
  `set -e; add() { nats stream add "$1" --subjects 'a.>'; }; add A\n`,
  `nats --context c \\\n  stream add A \\\n  --subjects a.x\n`,
  `name: nats\nsteps:\n  - name: Run ${B}\n  - run: ${A}`,
  `services:\n  a:\n    command: >\n      sh -c "nats stream ls &&\n      nats stream ls &&\n      ${A}      "\n`,
  `x-a: &a\n  command: ${A}services:\n  a:\n    <<: *a\n`,
])('nothing is missing in %j', (text) => {
  expect([namesOf(text), gapsOf(text)]).toEqual([['A'], '']);
});

test.each([
  [2, 'whether and when trap', `${A}trap '${B}' ERR`],
  [2, 'whether and when logger', `${A}logger ${B}`],
  [1, 'blank after the backslash', `${B} \\ \n  --replicas 3`],
  [1, 'redirection', 'nats stream add A --subjects a.> --defaults'],
  [1, 'may not run', `${A.trim()} || ${B}`],
  [1, 'may not run', `nats stream info A && ${B}`],
  [1, 'as if {% if b %}', `{% if b %}\n${B}\n{% endif %}\n`],
  [6, 'may not run', compose(`profiles: [debug]\n    command: ${B}`)],
  [2, 'other servers', `nats --context hub stream add A --subjects a.x\n${B} --context edge`],
  [4, 'other servers', `export NATS_URL=hub\n${A}export NATS_URL=edge\n${B}`],
  [3, '{{ .Values.env }}', 'streams:\n  a:\n    subjects: ["{{ .Values.env }}.a"]\n'],
  [8, 'as if {{- if .Values.b }}', nack(`${WHOLE}\n  {{- if .Values.b }}\n  replicas: 3\n  {{- end }}`)],
  [1, 'publish and pub', 'authorization { users: [{ user: a, permissions: { pub: a.x, publish: a.y } }] }'],
])('line %i is assumed: %s', (line, words, text) => {
  const assumed = gapsOf(text).match(new RegExp(`^Assumed, line ${line}: .*`, 'gm'));
  expect(assumed?.join(' ')).toContain(words);
});

test.each([
  ['line 2: The script never calls f', `${A}f() (\n  ${B}\n)\n`],
  ['never calls later', `${A}true; later() { ${B}; }`],
  ['With --validate', `${A}${B} --validate`],
  ['cannot read its name', `${A}nats consumer add A --config worker.json`],
  [
    'a program or a condition may change',
    `${A}cat <<EOF > b.json\n{"name":"B"}\nEOF\nsed -i s/B/C/ b.json\nnats stream add --config b.json`,
  ],
  ['line 5: Jetlab does not follow nats stream seal', `docker run \\\n  box \\\n  sh -c "\n${A}nats stream seal A\n"`],
  ['looks like a patch', `${nack(WHOLE)}---\n${nack('replicas: 3')}`],
  ['max_bytes of A is "10Gi"', nack(`${WHOLE}\n  maxBytes: 10Gi`)],
  ['num_replicas of A is "three"', nack(`${WHOLE}\n  replicas: three`)],
])('only A is taken, and the account says: %s', (words, text) => {
  expect(namesOf(text)).toEqual(['A']);
  expect(JSON.stringify(read(text).design)).not.toMatch(/10Gi|three|"stream":/);
  expect(gapsOf(text)).toContain(words);
});

test.each([
  'entrypoint: [nats, stream, add, B]\n    command: [--subjects, b.x, --replicas, 3]',
  'command: [nats, stream]\n    args: [add, B, --subjects, b.x, --replicas, "3"]',
])('the parts of the command of a container are joined: %j', (service) => {
  expect(read(compose(service)).design.streams[1]).toMatchObject({ name: 'B', subjects: ['b.x'], num_replicas: 3 });
  expect(gapsOf(compose(service))).toBe('');
});

test('Terraform numbers its copies with format', () => {
  const text = TERRAFORM.replace('name = "A"', 'count = 2\n  name = format("A_%02d", count.index)');
  expect(namesOf(text)).toEqual(['A_00', 'A_01']);
});

test('the options of a server have any letter case, and its names keep theirs', () => {
  const text = 'Accounts { Stream: { Users: [{ User: Al, Permissions: { Publish: A.x } }] } }';
  expect(read(text).design).toMatchObject({ name: 'Stream', roles: [{ name: 'Al', publish: { allow: ['A.x'] } }] });
});

test.each([
  ['It is a Makefile', `streams: up\n\t${A}`],
  ['It is a Makefile', `NATS ?= nats\n.PHONY: a\na:\n\t$(NATS) stream add A\n`],
  ['kustomize build', 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n'],
  [
    'line 4: Jetlab does not follow nats stream rm',
    'services:\n  a:\n    image: natsio/nats-box\n    command: nats stream rm A\n',
  ],
])('a file that is not read is told apart: %s', (words, text) => {
  expect(importDesign(text, 'file').fault).toContain(words);
});

test.each(['a.request', 'request', 'pub.x'])(
  'a permission for the JetStream API beside %s creates nothing',
  (other) => {
    const permissions = `{ publish = ["${other}", "$JS.API.STREAM.CREATE.A"] }`;

    expect(gapsOf(`authorization { users: [{ user: a, permissions: ${permissions} }] }`)).not.toContain(
      'does not follow',
    );
  },
);

test.each([
  `nats req '$JS.API.CONSUMER.CREATE.A.w.a.*' '{}'`,
  `nats req '$JS.API.CONSUMER.CREATE.A.w.>' '{}'`,
  `nats req '$JS.API.STREAM.CREATE.B' '{"subjects":["$JS.API.x.>"],"metadata":{"sub":"a"}}'`,
])('%s is no permission', (command) => {
  expect(gapsOf(A + command)).toMatch(/line 2: Jetlab does not follow \$JS\.API/);
});

test.each(['STREAM.CREATE.*', 'CONSUMER.CREATE.A.>', 'CONSUMER.DURABLE.CREATE.A.*'])(
  'a wildcard for a name, as in %s, is a permission',
  (subject) => {
    const permissions = `{ publish = [\n"request", "$JS.API.${subject}"\n] }`;

    expect(gapsOf(`authorization { users: [{ user: a, permissions: ${permissions} }] }`)).not.toContain(
      'does not follow',
    );
  },
);

test.each(['docker exec nats nats stream info A', 'kafka-topics.sh --list'])('%s only looks', (command) => {
  expect(gapsOf(A + command)).toBe('');
});

test('the request for a consumer is read without an ack policy', () => {
  const { consumers } = read('{"stream_name":"E","config":{"durable_name":"w"}}').design;

  expect(consumers).toMatchObject([{ stream: 'E', durable_name: 'w', ack_policy: 'none' }]);
});

test.each([
  `OUT=$(docker exec box ${B})`,
  `OUT=$(timeout 5 ${B} 2>&1)`,
  `local out=$(sudo ${B})`,
  `echo $(kubectl exec box -- ${B})`,
  `OUT=$(cd /; ${B})`,
  `OUT=\`docker exec box ${B}\``,
  'OUT=$(docker exec kafka kafka-topics --create --topic b.x)',
  `echo "${B}" | sh`,
])('the command in %j is taken', (line) => {
  expect(read(`${A}${line}\n`).design.subjects).toMatchObject([{ subject: 'a.x' }, { subject: 'b.x' }]);
});

test('a loop sees what its turn before has changed', () => {
  const { streams } = read('N=z\nfor s in a b; do nats stream add $s --subjects $s.$N; N=$s; done').design;

  expect(streams).toMatchObject([{ subjects: ['a.z'] }, { subjects: ['b.a'] }]);
});

test('no shell reads the > in the command of a container', () => {
  const { design, account } = read(compose('command: stream add B --subjects=b.>'));

  expect(design.streams[1]).toMatchObject({ subjects: ['b.>'] });
  expect(account.map(({ code }) => code)).not.toContain('unquoted-wildcard');
});

test('a substitution that ends before the command does not hide it', () => {
  expect(namesOf(`docker exec $(docker ps -qf name=nats) ${B}\nX=$(date); ${A}`)).toEqual(['B', 'A']);
});

test('a script whose nats command is in a variable is read, and says so', () => {
  const script = 'if x; then NATS=(nats); fi\n"${NATS[@]}" stream add A \\\n  --subjects a\n';

  expect(namesOf(script)).toEqual(['A']);
  expect(read(script).account).toContainEqual(expect.objectContaining({ code: 'variable-as-tool', line: 2 }));
});
