import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const PRINTS = ["echo 'nats kv add X'", 'printf "%s" "nats kv add X"', 'cat <<EOF\nnats kv add X\nEOF'];
const BLOCKS = ['for s in a; do\n§\ndone', '{\n§\n}', '(\n§\n)', 'if true; then\n§\nfi', 'gen() {\n§\n}\ngen "a.>"'];
const SCRIPTS = BLOCKS.flatMap((block) => PRINTS.map((print) => `nats kv add A\n${block.replace('§', print)}`));

const namesOf = (script: string): string[] => read(script).design.streams.map(({ name }) => name);

test.each(SCRIPTS)('the command that %j prints counts only where it can be run', (script) => {
  for (const end of [' | sh', ' > run.sh\nsh run.sh']) expect(namesOf(script + end), end).toEqual(['KV_A', 'KV_X']);
  for (const end of [' > run.sh', '>>"$OUT"']) expect(gapsOf(script + end), end).toContain('kv add X');
  for (const end of ['', ' >&2', ' > /dev/null', ' >> setup.log', ' || true'])
    expect([namesOf(script + end), gapsOf(script + end)], end).toEqual([['KV_A'], '']);
});

test.each(['eval "$(gen)"', 'sh <(gen)'])('%j runs what a function prints', (call) => {
  expect(namesOf(`nats kv add A\ngen() {\n${PRINTS[0]}\n}\n${call}`)).toEqual(['KV_A', 'KV_X']);
});
