import { Command } from 'commander';
import { expect, test } from 'vitest';
import { StreamConfig, streamFields } from '../model/stream/index.ts';
import { fieldValues, withFieldOptions } from './config-options.ts';

const preset = { num_replicas: 3, allow_direct: true };

function read(...args: string[]): object {
  const command = withFieldOptions(new Command('add'), streamFields, { preset })
    .exitOverride()
    .configureOutput({ writeErr: () => undefined });
  command.parse(args, { from: 'user' });
  return fieldValues(command, streamFields, preset);
}

test('options become fields with their wire names and units', () => {
  const config = read(
    '--subjects',
    ' orders.> ',
    'refunds.*',
    '--max-age',
    '30d',
    '--max-bytes',
    '1.5 GiB',
    '--max-msgs',
    '1_000',
    '--discard',
    'new',
    '--duplicate-window',
    '30s',
    '--no-ack',
    '--deny-purge',
    '--metadata',
    'team=a=b',
    'x=',
  );

  expect(config).toEqual({
    ...preset,
    subjects: ['orders.>', 'refunds.*'],
    max_age: 30 * 86_400e9,
    max_bytes: 1.5 * 1024 ** 3,
    max_msgs: 1_000,
    discard: 'new',
    duplicate_window: 30e9,
    no_ack: true,
    deny_purge: true,
    metadata: { team: 'a=b', x: '' },
  });
  expect(StreamConfig.parse({ name: 'A', ...config })).toMatchObject(config);
});

test('sends only the preset and the options that the user typed', () => {
  expect(read()).toEqual(preset);
  expect(read('--replicas', '1', '--no-allow-direct', '--max-bytes', '-1')).toEqual({
    num_replicas: 1,
    allow_direct: false,
    max_bytes: -1,
  });
});

test.each([
  ['--max-age', '30'],
  ['--max-bytes', '10G'],
  ['--discard', 'oldest'],
  ['--metadata', 'team'],
  ['--replicas', '0'],
  ['--replicas', '9'],
])('%s %s is wrong usage', (...args) => {
  expect(() => read(...args)).toThrow(expect.objectContaining({ exitCode: 1 }));
});
