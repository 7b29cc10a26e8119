import { appendFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { oldNode } from './testing/old-node.ts';
import { cloneShop, ENTRY } from './testing/shop.ts';

const LAUNCHER = join(dirname(ENTRY), '../../bin/jetlab.mjs');

test.runIf(oldNode !== undefined)(
  'on Node 20, commands that start a lab, use other servers or send requests go on with a newer Node',
  async () => {
    await using computer = await cloneShop();
    const { home, shop, jetlab } = computer;
    const onOldNode = (...args: string[]) => computer.start([LAUNCHER, ...args], {}, shop, oldNode).ended;
    const file = join(home, 'bug.jetlab');
    await jetlab('up', '--detach');
    expect(await jetlab('case', 'save', file, '--no-data', '--no-recording', '--anyway')).toMatchObject({ code: 0 });
    const request = 'jetlab: request\nsubject: orders.1.created\nbody: { total: 1.10 }\n';
    writeFileSync(join(shop, 'exact.yaml'), request);
    expect(await onOldNode('request', 'run', 'exact.yaml')).toMatchObject({ code: 0 });
    expect((await onOldNode('messages', 'ORDERS', '--last', '1')).out).toContain('{"total":1.10}');
    await jetlab('down');

    const tried = await onOldNode('try', '--only', 'steady', '--patience', '1s', '--', process.execPath, '-e', '0');
    expect(tried.err.match(/Jetlab starts one for this trial/g)).toHaveLength(1);
    // This message shows that the lab has started and has run the program, which exits at once.
    expect(tried.err).toContain('It ended with exit code 0.');

    const opened = await onOldNode('case', 'open', file, '--no-open');
    expect(opened).toMatchObject({ code: 0, out: expect.stringContaining('Its lab runs.') });

    // The appended line adds an environment, because `environments` is the last field in the example's jetlab.yaml.
    appendFileSync(join(shop, 'jetlab.yaml'), '  staging: { context: staging }\n');
    const elsewhere = await onOldNode('request', 'run', '--env', 'staging');
    expect(elsewhere.err).toMatch(/connection.*staging/);
  },
);
