import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LabShape, nodesOf, sitesOf } from '../../lab/model/lab-shape.ts';
import { clientPortsOf, dialsOfSlot, portBlock, portsOf, routeLinksOf } from '../../ports/model/port-block.ts';
import {
  foundingMembers,
  LabMembers,
  MAX_NODES,
  predecessorOf,
  successorOf,
  withNewMember,
  withoutMember,
} from './lab-members.ts';

const BASE = 4222;
const blockOf = (shape: LabShape) => portBlock(BASE, nodesOf(shape), sitesOf(shape));
const addresses = (lab: LabMembers) =>
  Object.values(blockOf(lab).nodes).flatMap((ports) => clientPortsOf(ports).map(({ client }) => client));

/** Generates random sequences of adding and removing nodes. Each value lists the lab's members after every change. */
const histories = fc
  .tuple(
    fc.constantFrom(3, 5),
    fc.array(fc.tuple(fc.constantFrom('add', 'begin', 'remove'), fc.nat()), { maxLength: 40, size: 'max' }),
  )
  .map(([founded, changes]) =>
    changes.reduce(
      (labs, [change, pick]) => {
        const lab = labs.at(-1) ?? foundingMembers(founded);
        const { name = '' } = lab.members[pick % lab.members.length] ?? {};
        const isInReplacement = Boolean(successorOf(lab, name) ?? predecessorOf(lab, name));
        if (change === 'remove') return lab.members.length > 2 ? [...labs, withoutMember(lab, name, [])] : labs;
        if (lab.members.length === MAX_NODES || (change === 'begin' && isInReplacement)) return labs;
        return [...labs, withNewMember(lab, change === 'begin' ? name : undefined)];
      },
      [foundingMembers(founded)],
    ),
  );

test.each([3, 5] as const)('a lab of %i has the same ports and links before its first change', (size) => {
  expect(blockOf(foundingMembers(size))).toEqual(blockOf(size));
});

test('whatever joins and leaves, every pair has one link, and only its first node dials it', async () => {
  await fc.assert(
    fc.property(histories, (labs) => {
      for (const lab of labs) {
        const [block, links] = [blockOf(lab), routeLinksOf(sitesOf(lab))];
        const { length: count } = lab.members;
        const ports = portsOf(block, ['websocket', 'mqtt']);

        expect(LabShape.parse(lab)).toEqual(lab);
        expect(new Set(ports).size).toBe(ports.length);
        expect(new Set(links.map(({ from, to }) => [from, to].sort().join())).size).toBe((count * (count - 1)) / 2);
        for (const { id, from } of links) {
          const dialers = lab.members.filter(({ slot }) =>
            dialsOfSlot(BASE, lab.founded, slot).includes(block.links[id] ?? 0),
          );
          expect(dialers.map(({ name }) => name)).toEqual([from]);
        }
      }
    }),
  );
});

test('no name is used twice, the first addresses stay, and a node that stays keeps its own ports', async () => {
  await fc.assert(
    fc.property(histories, (labs) => {
      const seen = new Set<string>();
      labs.forEach((lab, i) => {
        const before = labs[i - 1];
        for (const [name, { monitor }] of Object.entries(blockOf(lab).nodes)) {
          if (seen.has(name)) expect(before && blockOf(before).nodes[name]?.monitor).toBe(monitor);
          seen.add(name);
        }
        expect(addresses(lab)).toEqual(expect.arrayContaining(addresses(foundingMembers(lab.founded))));
      });
    }),
  );
});

test('a replacement ends with the address of the node that it replaces, and no other', () => {
  const replaced = withoutMember(withNewMember(foundingMembers(3), 'n1'), 'n1', []);

  expect(blockOf(replaced).nodes['n4']).toEqual({ client: 4222, directClient: 5225, route: 6225, monitor: 8225 });
});

test('stored members with the same ports are refused', () => {
  const lab = foundingMembers(3);

  expect(LabMembers.safeParse({ ...lab, members: lab.members.map((m) => ({ ...m, slot: 0 })) }).success).toBe(false);
});
