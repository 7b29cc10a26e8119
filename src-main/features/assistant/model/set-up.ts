import { shellWord } from '#basics/text/shell-word.ts';

/** How to register `jetlab mcp` in one MCP client, such as an editor. */
interface SetUp {
  id: string;
  label: string;
  /** Tells the user where to put the set-up text, such as "Run in a terminal". */
  where: string;
  text(args: readonly string[]): string;
}

const IN_TERMINAL = 'Run in a terminal';
const line = (args: readonly string[]) => ['jetlab', ...args.map(shellWord)].join(' ');
const file = (list: string, args: readonly string[], more = {}) =>
  `{\n  "${list}": {\n    "jetlab": ${spaced({ ...more, command: 'jetlab', args })}\n  }\n}`;

export const SET_UPS = [
  {
    id: 'claude-code',
    label: 'Claude Code',
    where: IN_TERMINAL,
    text: (args) => `claude mcp add jetlab -- ${line(args)}`,
  },
  {
    id: 'claude-desktop',
    label: 'Claude Desktop',
    where: 'Add to claude_desktop_config.json',
    text: (args) => file('mcpServers', args),
  },
  { id: 'codex', label: 'Codex', where: IN_TERMINAL, text: (args) => `codex mcp add jetlab -- ${line(args)}` },
  { id: 'cursor', label: 'Cursor', where: 'Add to .cursor/mcp.json', text: (args) => file('mcpServers', args) },
  {
    id: 'gemini',
    label: 'Gemini CLI',
    where: 'Add to .gemini/settings.json',
    text: (args) => file('mcpServers', args),
  },
  {
    id: 'vscode',
    label: 'VS Code',
    where: 'Add to .vscode/mcp.json',
    text: (args) => file('servers', args, { type: 'stdio' }),
  },
  { id: 'zed', label: 'Zed', where: 'Add to the settings of Zed', text: (args) => file('context_servers', args) },
] as const satisfies readonly SetUp[];

/**
 * Returns the arguments of `jetlab` that start the MCP server.
 *
 * @param options.workspace `null` for the lab of the folder in which the assistant works
 */
export function mcpArguments(options: { workspace: string | null; isReadOnly: boolean }): string[] {
  return [
    'mcp',
    ...(options.workspace === null ? [] : ['--workspace', options.workspace]),
    ...(options.isReadOnly ? ['--read-only'] : []),
  ];
}

/** Formats JSON on one line, with a space after each colon and comma, as a person would write it. */
function spaced(value: object): string {
  return JSON.stringify(value, null, 1)
    .replaceAll(/(?<=\[)\n *|\n *(?=\])/g, '')
    .replaceAll(/\n */g, ' ');
}
