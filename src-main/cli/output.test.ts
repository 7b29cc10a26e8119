import { CommanderError } from 'commander';
import { expect, test } from 'vitest';
import { commandError } from '#basics/errors/command-errors.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import { EXIT, exitCodeOf } from './exit-codes.ts';
import { COLOURED, PLAIN, styleFor } from './format/style.ts';
import { Output } from './output.ts';

function output(over: { json?: boolean; verbose?: boolean }) {
  const written = { out: '', err: '' };
  const out = new Output({
    site: { context: null, workspace: null },
    stdout: { write: (text) => (written.out += text) },
    stderr: { write: (text) => (written.err += text) },
    style: PLAIN,
    errorStyle: PLAIN,
    json: false,
    verbose: false,
    ...over,
  });
  return { out, written };
}

const refusal = labError('node-unknown', { node: 'n9', known: ['n1'] }, { cause: new Error('the words') });

test('prints the message and help of an error, and its cause only with --verbose', () => {
  const short = output({});
  short.out.error(refusal, 'kill');
  const long = output({ verbose: true });
  long.out.error(refusal, 'kill');

  expect(short.written).toEqual({ out: '', err: 'error There is no node n9.\nThe nodes are n1.\n' });
  expect(long.written.err).toBe('error There is no node n9.\nThe nodes are n1.\ncause: the words\n');
});

test('with --json an error is data on stderr, and stdout stays empty', () => {
  const { out, written } = output({ json: true });

  out.error(refusal, 'kill');

  expect(written.out).toBe('');
  expect(JSON.parse(written.err)).toMatchObject({ error: { code: 'node-unknown', details: { node: 'n9' } } });
});

test('prints an unexpected error as a sentence without a stack trace', () => {
  const { out, written } = output({});

  out.error(new TypeError('x is undefined'), 'status');

  expect(written.err).toMatch(/^error status failed unexpectedly: x is undefined\n/);
  expect(written.err).not.toContain('.ts:');
});

test('prints an answer as text, and each item as one line of JSON with --json', () => {
  const words = output({});
  words.out.answer({ a: 1 }, () => ['one', 'two']);
  const json = output({ json: true });
  json.out.item({ a: 1 }, () => 'one');
  json.out.item({ a: 2 }, () => 'two');

  expect(words.written.out).toBe('one\ntwo\n');
  expect(json.written.out).toBe('{"a":1}\n{"a":2}\n');
});

test.each([
  { error: labError('lab-not-running', { workspace: '/w' }), code: EXIT.noLab },
  { error: commandError('host-disconnected', {}), code: EXIT.lostContact },
  { error: commandError('bad-input', { name: 'load.start', issues: [] }), code: EXIT.usage },
  { error: commandError('confirmation-mismatch', { expected: 'n1' }), code: EXIT.refused },
  { error: new Error('a bug'), code: EXIT.refused },
  { error: new CommanderError(1, 'commander.unknownOption', 'unknown option'), code: EXIT.usage },
  { error: new CommanderError(0, 'commander.helpDisplayed', '(outputHelp)'), code: EXIT.ok },
])('ends with exit code $code for the error "$error.message"', ({ error, code }) => {
  expect(exitCodeOf(error)).toBe(code);
});

test.each([
  { isTTY: true, env: {}, style: COLOURED },
  { isTTY: true, env: { NO_COLOR: '1' }, style: PLAIN },
  { isTTY: true, env: { NO_COLOR: '' }, style: COLOURED },
  { isTTY: true, env: { TERM: 'dumb' }, style: PLAIN },
  { isTTY: false, env: {}, style: PLAIN },
])('chooses colour or plain text for isTTY $isTTY and $env', ({ isTTY, env, style }) => {
  expect(styleFor({ isTTY }, env)).toBe(style);
});

test('escapes the control characters of every text, and leaves a pipe the exact data', () => {
  const odd = 'a\u001b[2J\nb';
  const { out, written } = output({});

  out.answer(null, (style) => [style.strong(odd)]);
  out.data(odd);
  out.remark(odd);
  out.error(labError('node-unknown', { node: odd, known: [] }), 'kill');

  expect(written.out).toBe(`a[ESC][2J[LF]b\n${odd}`);
  expect(written.err).toMatch(/^a\[ESC]\[2J\[LF]b\nerror There is no node a\[ESC]\[2J\[LF]b\.\n/);
});
