import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { tokenTreeOf } from './token-tree.ts';

/** Few enough tokens that subjects repeat, but enough that some nodes have so many children that they use an index. */
const token = fc.oneof(fc.constantFrom('a', 'b', '{id}', ''), fc.nat(30).map(String));
const subjects = fc
  .array(fc.array(token, { minLength: 1, maxLength: 4 }), { maxLength: 60 })
  .map((lists) => lists.map((tokens) => ({ subject: tokens.join('.') })).filter(({ subject }) => subject !== ''));

test('has exactly one node for each prefix of the subjects, in any order of subjects', async () => {
  await fc.assert(
    fc.property(subjects, (list) => {
      const tree = tokenTreeOf(list);

      const names = list.map((item) => item.subject);
      const paths = new Set(names.flatMap((name) => name.split('.').map((_, i, all) => all.slice(0, i + 1).join('.'))));
      expect(tree.nodes.map((node) => node.path)).toEqual([...paths]);
      for (const [order, node] of tree.nodes.entries()) {
        expect(tree.at(node.path)).toBe(node);
        expect(node.order).toBe(order);
        expect(node.subject).toBe(names.indexOf(node.path));
        const below = new Set(names.filter((name) => name === node.path || name.startsWith(`${node.path}.`)));
        expect(node.count).toBe(below.size);
      }
      expect(tree.repeated).toEqual(names.flatMap((name, at) => (names.indexOf(name) < at ? [at] : [])));
      expect(tree.at('nowhere')).toBeUndefined();
    }),
  );
});
