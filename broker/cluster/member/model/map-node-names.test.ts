import { expect, test } from 'vitest';
import type { LabSnapshot } from '../../lab/model/lab.ts';
import { mapNodeNames } from './map-node-names.ts';

/** A lab in which n1 and n3 were replaced: n7 now has the client port of n1, and n5 that of n3. */
const lab = {
  changed: { founded: 3, lastNumber: 7 },
  nodes: Object.entries({ n2: 4223, n5: 4224, n7: 4222 }).map(([name, client]) => ({ name, ports: { client } })),
} as Pick<LabSnapshot, 'nodes' | 'changed'>;

test('the names that the lab lacks become those of later nodes, in steps and in texts', () => {
  const file = { text: 'Kill n1, n2 and n3.', steps: [{ do: 'node.kill', node: 'n3' }], subject: 'exp.n1.a', rate: 5 };

  expect(mapNodeNames(file, lab)).toEqual({
    text: 'Kill n7, n2 and n5.',
    steps: [{ do: 'node.kill', node: 'n5' }],
    subject: 'exp.n1.a',
    rate: 5,
  });
});

test('n4 is the node that joins next only in a file that adds one', () => {
  expect(mapNodeNames([{ do: 'node.add' }, 'n4', 'n5'], lab)).toEqual([{ do: 'node.add' }, 'n8', 'n9']);
  expect(mapNodeNames(['n4', 'n5'], lab)).toEqual(['n4', 'n5']);
});
