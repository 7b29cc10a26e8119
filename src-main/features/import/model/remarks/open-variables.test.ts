import { expect, test } from 'vitest';
import { gapsOf } from '../testing/read-import.ts';

const ADD = 'nats stream add A --subjects a --defaults';

test('$1 in a destination is a token of the subject only where the shell leaves it alone', () => {
  const add = 'nats stream add T --subjects "t.*" --defaults --transform-source "t.*" --transform-destination';
  const json = '{"name":"T","subjects":["t.*"],"republish":{"src":"t.*","dest":"u.$1"}}';
  const withFile = (end: string) => `cat > t.json <<${end}\n${json}\nEOF\nnats stream add --config t.json`;

  for (const script of [`${add} "u.$1"`, `ENV=$1\n${add} "$ENV.u"`, withFile('EOF')])
    expect(gapsOf(script)).toContain('cannot work out $1');
  for (const script of [`${add} 'u.$1'`, `${add} "u.\\$1"`, `${add} "u.{{wildcard(1)}}"`, withFile("'EOF'")])
    expect(gapsOf(script)).not.toMatch(/cannot work out/);
});

test.each(['republish: { src: a, dest: "$(ENV).a" }', 'placement: { cluster: "{{ env }}" }'])(
  'a variable inside a field is named: %s',
  (field) => {
    expect(gapsOf(`streams:\n- name: A\n  subjects: [a]\n  replicas: 3\n  ${field}`)).toContain('cannot work out');
  },
);

test.each([
  ['{"name":"$STREAM","subjects":["a"]}', '$STREAM'],
  ['{"name":"A","subjects":["$SUBJECTS"]}', '$SUBJECTS'],
  ['{"stream_name":"A","config":{"durable_name":"w","ack_policy":"none","metadata":{"a":"$(ENV)"}}}', '$(ENV)'],
  ['authorization { users: [{ user: a, permissions: { publish: ["__ENV__.a"] } }] }', '__ENV__'],
  ['accounts { A {}, B { imports: [{ stream: { account: A, subject: a }, prefix: $P }] } }', '$P'],
  [String.raw`nats stream add A --subjects "\$JS.EVENT.$1.x" --defaults`, '$1'],
  [`${ADD} --metadata "$K=v"`, '$K'],
])('a variable is named wherever it stands: %s', (text, variable) => {
  expect(gapsOf(text)).toContain(variable);
});

test.each(["'d.$AGE'", 'd.\\$AGE'])('the variable in %s is named at its own line', (subject) => {
  const script = `AGE=1h # d.$AGE\nnats stream add A --subjects a --max-age $AGE\nnats stream add D --subjects ${subject}`;

  expect(gapsOf(script)).toContain('line 3: Jetlab cannot work out what $AGE is');
});
