import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const ADD = 'nats stream add A --subjects a --defaults';

test.each([
  [`${ADD}\nnats consumer add A w --pull --target x.y --defaults`, '--pull'],
  [`${ADD}\nnats stream add B --subjects b -- --max-age 1h`, 'After --'],
  [`services:\n  init:\n    entrypoint: [sleep, infinity]\n    command: ${ADD}`, 'whether and when sleep'],
])('a command that does not run as it reads is named: %j', (text, words) => {
  expect(gapsOf(text)).toContain(words);
});

test.each([
  ['command: ./nats-init', 'nats-init'],
  ['cleanup: docker exec k kafka-topics --delete --topic a', '--delete'],
])('the other command in %j is named', (field, words) => {
  expect(gapsOf(`services:\n  init:\n    command: ${ADD}\n  other:\n    ${field}`)).toContain(words);
});

test.each(['"', "'"])('the script of a Compose command is read inside %s', (quote) => {
  const script = [quote, 'echo \\"ready\\"', 'kafka-topics --create --topic a.b', ADD, quote].join('\n      ');
  const { design, lines } = read(`services:\n  init:\n    entrypoint: [sh, -c]\n    command: |\n      ${script}`);

  expect(design.streams).toMatchObject([{ name: 'A' }]);
  expect(lines).toContainEqual(expect.objectContaining({ became: 'a.b', line: 7 }));
});

test.each(['echo \'{"name":"B","subjects":["b"]}\' > more.json', '"$DIR"/more.sh', '~/more.sh'])(
  'the file in %s is named',
  (line) => {
    expect(gapsOf(`${ADD}\n${line}`)).toContain('more.');
  },
);

test.each([
  'cat > s.json <<EOF\n{"name":"A","subjects":["a"]}\nEOF\nnats stream add --config s.json',
  `${ADD} --max-msgs 010`,
  `declare -i N=1\n${ADD}`,
])('a copy of %j that is commented out has no effect', (script) => {
  const [commented, blank] = [
    `${script.replaceAll(/^/gm, '# ')}\n${script}`,
    `${script.replaceAll(/.+/g, '#')}\n${script}`,
  ];

  expect(read(commented)).toEqual(read(blank));
});

test.each(['false', '[ -n "" ]', 'test a = b'])('that set -e can end a script at %s is named', (check) => {
  expect(gapsOf(`set -eu\n${check}\n${ADD}`)).toContain('set -e');
});
