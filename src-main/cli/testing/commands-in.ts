/**
 * Finds the `jetlab` commands in a page's code blocks and inline code, and returns the arguments of each. Leaves out
 * `jetlab open`, which the launcher handles.
 */
export function commandsIn(text: string): string[] {
  const blocks = [...text.matchAll(/^```(?:sh)?\n(.*?)^```/gms)].flatMap(([, block = '']) => block.split('\n'));
  const spans = [...text.matchAll(/`([^`\n]+)`/g)].map(([, span = '']) => span);
  return [...blocks, ...spans]
    .map(
      (line) => /^(?:npx --no-install )?jetlab ((?!open\b)[a-z-].*?)(?:\s+(?:#|\||>|&&|2>).*)?$/.exec(line.trim())?.[1],
    )
    .filter((line) => line !== undefined && !line.includes('…'))
    .map((line) => String(line).replace('<name>', 'NAME').replace('<shell>', 'zsh').replace(' [folder]', ''));
}
