import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

const PRINTS = ["echo 'nats kv add X'", 'printf "%s" "nats kv add X"', 'cat <<EOF\nnats kv add X\nEOF'];
const BLOCKS = ['for s in a; do\n§\ndone', '{\n§\n}', '(\n§\n)', 'if true; then\n§\nfi', 'gen() {\n§\n}\ngen "a.>"'];
const SCRIPTS = BLOCKS.flatMap((block) => PRINTS.map((print) => `nats kv add A\n${block.replace('§', print)}`));

test.each(SCRIPTS)('%j names its printed command only if the output can be run', (script) => {
  for (const end of [' | sh', ' > run.sh', '>>"$OUT"']) expect(gapsOf(script + end), end).toContain('kv add X');
  for (const end of ['', ' >&2', ' > /dev/null', ' >> setup.log', ' || true'])
    expect(gapsOf(script + end), end).not.toContain('kv add X');
});

test.each(['eval "$(gen)"', 'sh <(gen)', 'exec > run.sh\ngen'])('%j can run what a function prints', (call) => {
  expect(gapsOf(`nats kv add A\ngen() {\n${PRINTS[0]}\n}\n${call}`)).toContain('kv add X');
});
