import { forEachChild, type Command as CommandNode, type SyntaxNode } from 'unbash';
import { remark, type Remark } from '../../../remarks/remark.ts';
import { definitionIn } from '../definition.ts';
import type { Script } from './script.ts';
import { textOf } from './value.ts';

/** Names the commands that would add something, and that the walk has not come to. */
export function unreached(
  node: SyntaxNode,
  script: Script,
  visited: ReadonlySet<SyntaxNode>,
  isInCall = false,
): Remark[] {
  if (node.type === 'Function' && !visited.has(node.body))
    return definitionsIn(node).length === 0
      ? []
      : [remark('never-called', script.lineAt(node.pos), { name: node.name.value })];
  const command = node.type === 'Command' && !visited.has(node) ? definitionOf(node) : null;
  if (command !== null)
    return [
      remark(isInCall ? 'unused-branch' : 'never-runs', script.lineAt(node.pos), {
        command: textOf(script.restore(command)),
      }),
    ];
  return childrenOf(node).flatMap((child) => unreached(child, script, visited, isInCall || node.type === 'Function'));
}

function definitionsIn(node: SyntaxNode): string[] {
  return node.type === 'Command'
    ? [definitionOf(node) ?? childrenOf(node).flatMap(definitionsIn)].flat()
    : childrenOf(node).flatMap(definitionsIn);
}

function definitionOf({ name, args }: CommandNode): string | null {
  return name === undefined || /^(?:echo|printf|:)$/.test(name.text)
    ? null
    : definitionIn([name, ...args].map(({ text }) => text).join(' '));
}

function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  forEachChild(node, (child) => void children.push(child));
  return children;
}
