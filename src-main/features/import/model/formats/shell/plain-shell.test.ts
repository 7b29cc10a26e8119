import { spawnSync } from 'node:child_process';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { importDesign } from '../../index.ts';
import { accountOf, hasGaps } from '../../remarks/account.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

/** Chooses among the items of a text, which `  ` separates. In an item, `§` stands for `$`. */
const oneOf = (...lines: string[]) => fc.constantFrom(...lines.join('  ').replaceAll('§', '$').split('  '));

const plainPart = oneOf(
  `x  _y  1  -  §A  §B  "§A"  "§B"  §{A}  "§{B}"  '§A'  "p q"  ''  \\§A  "§A"z  §A'z'  "§{C:?no}"  "'§B'"  x#y`,
  '§3  §{2-d}  "§{3:-p q}"  §{A:-d}  "§{A-d}"  §@  "§{1:?}"  §10  "§1§2"  "x§@"  "x§{L[@]}"  §0',
  `"§i"z  §{A}x  §{1}x  §i  "§i"  §{i}  §1  "§2"  "§{2:-d}"  "§@"  "§{L[@]}"  §{L[@]}  §L  %A%  "a;b"  "a #b"  "\\"q"  §?  §#`,
);
const otherPart = oneOf(
  `§{A^^}  §{A%1}  §{#A}  §{A:1}  §{A:+z}  §{L[1]}  §((1+(2)))  §'\\x41'  §"t"  \\z  {c,d}  §*  "§(echo "a")"`,
  '§(echo §(echo a) | cat)  `echo a`  "a\\\nb"',
);
const part = fc.oneof({ arbitrary: plainPart, weight: 9 }, otherPart);
const word = fc.array(part, { minLength: 1, maxLength: 2 }).map((parts) => parts.join(''));
const filled = (templates: fc.Arbitrary<string>) =>
  fc.tuple(templates, word).map(([template, value]) => template.replace('WORD', () => value));

const change = filled(
  oneOf(
    'local B=WORD  local i  g WORD | cat  true && B=WORD  B=§(echo q)  L=WORD  A=(o WORD)  L=()  export A  shift 2',
    'IFS=:  IFS=1  A=c:d  A="c d"  shift 3  readonly B  readonly A=WORD  local A  local A="§2" B=§{3:-e}  B=§{2-e}  return',
    'shift; B=§1  set -u  set -e  false  continue  break  B=§U  i=§1  export A="§B" B="§A"  L=("§@")  L=(§A "§B")  ! true',
    'i=p§i  A=§i  B=§A§i  for i in m n; do true; done',
    'A=WORD  B=WORD  i=WORD  export B=WORD  A=n B=WORD  A=  L=(m WORD)  A+=WORD  A=WORD true  unset A  shift',
    'set -- WORD  read A <<< WORD  declare B=WORD  echo WORD  A=WORD | true  true  A=WORD # B=c  g  g WORD',
  ),
);
const add = filled(
  oneOf(
    'nats stream add NAME --subjects a --description WORD --replicas 3',
    'nats stream add NAME --subjects a --description=WORD --replicas 3 2>&1',
    'nats stream add NAME --subjects a \\\n --description WORD\\\nx --replicas 3',
    'nats stream add NAME§i --subjects a --description dWORD \\\n --replicas 3 || true',
  ),
);
const block = oneOf(
  'for i in u v; do\nfor B in §i w; do\nBODY\ndone\ndone  for i in "§{L[@]}" "p q"; do\nBODY\ndone',
  'for i in {2..1}; do\nBODY\ndone  for i in §(seq 1 2); do\nBODY\ndone  f() {\nBODY\n}\nh() { f "§@" k; }\nh "" j\nf n',
  'f() {\nBODY\n}\nf a §U b  f() {\nBODY\n}\nf §A§B "" c  f() {\nBODY\n}\nf  f() {\nBODY\n}\nf "§{L[@]}"; f z',
  'f() {\nBODY\n}\nfor i in "u 1" v; do f §i; done  f() {\nBODY\n}\nh() { local A=k; f §2 §1; }\nh m\nh n o',
  'f() {\nBODY\n}\nA=w f 1 2 3  f() {\nBODY\n}\nf 1 2 | cat  f() {\nBODY\n}\nf 1 && f 2 3  for i in u v; do\nBODY\ndone | cat',
  'f() {\nfor i in "§@"; do\nBODY\ndone\n}\nfor i in u v; do f §i t; done',
  'BODY  BODY  for i in u v; do\nBODY\ndone  for i in §A "§B"; do\nBODY\ndone  f() {\nBODY\n}\nf "§B" §A',
  'f() {\nlocal A=§1\nBODY\n}\nfor i in u v; do f §i; done  f() {\nBODY\n}\nf "r s"  {\nBODY\n}',
);
const statements = fc.array(fc.oneof(change, add), { minLength: 1, maxLength: 3 }).map((lines) => lines.join('\n'));
const scripts = fc.tuple(change, block, statements, fc.option(add, { freq: 2 })).map(([first, around, body, last]) => {
  let count = 0;
  const main = [first, around.replace('BODY', () => body), last ?? ''].join('\n');
  const head =
    '#!/bin/bash\nA=a1\nB=b1\nC=c1\nAz=az Ax=ax A_y=ay iz=iz ix=ix i1=ii ia1=ia\ni=i1\nL=(l1 l2)\ng() { B=g$1; }';
  return `${head}\n${main.replaceAll('NAME', () => `S${(count += 1)}`)}\n`;
});

/** Prints its call as a script in which every argument is in single quotes. */
const NATS = String.raw`nats() { printf nats; for w; do printf ' %s' "§{w@Q}"; done; echo; } >&9`.replace('§', '$');

test.skipIf(process.platform !== 'linux')(
  'an import without gaps has the values that bash passes',
  { timeout: 120_000 },
  async () => {
    const certain = (await fc.sample(scripts, { seed: 1, numRuns: caseCount(6000) })).flatMap((script) => {
      const { imported } = importDesign(script, 'file');
      return imported === null || hasGaps(accountOf(imported)) ? [] : { script, streams: imported.design.streams };
    });
    const input = [
      'exec 9>&1',
      NATS,
      ...certain.map(({ script }) => `(\n${script}echo '# end' >&9) >/dev/null\necho ---`),
    ].join('\n');
    const runs = spawnSync('bash', { input, env: { PATH: process.env['PATH'] }, encoding: 'utf8' }).stdout.split(
      '---\n',
    );

    const wrong = certain
      .map((one, at) => ({ ...one, run: runs[at] ?? '' }))
      // The design is that of a script that succeeds.
      .filter(({ run }) => run.endsWith('# end\n'))
      .filter(({ streams, run }) => !isDeepStrictEqual(streams, importDesign(run, 'file').imported?.design.streams));

    expect(certain.length).toBeGreaterThan(caseCount(100));
    expect(wrong.toSorted((a, b) => a.script.length - b.script.length).slice(0, 8)).toEqual([]);
  },
);

test.each(['shopt -s expand_aliases', 'alias n=nats', 'coproc cat', 'select a in b; do :; done'])(
  '%j is named by its line',
  (line) => {
    expect(gapsOf(`A=1\n${line}\nnats stream add S --subjects s`)).toMatch(/^Assumed, line 2: Jetlab does not follow/m);
  },
);

test.each([
  'S=ORDERS\nS_DLQ=DEAD\nnats stream add "$S"_DLQ',
  'P=_DLQ\nfor s in ORDERS; do nats stream add $s$P; done',
  'for s in ORDERS; do N=$s; nats stream add ${N}_DLQ; done',
  'f() { nats stream add $1_DLQ; }\nfor s in ORDERS; do f $s; done',
])('the name of a variable does not run into the text after it: %j', (script) => {
  expect(read(script).design.streams).toMatchObject([{ name: 'ORDERS_DLQ' }]);
});
