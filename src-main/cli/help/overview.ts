/** A section of `jetlab --help` for one use case: its everyday commands with short descriptions, and an example. */
interface Use {
  title: string;
  commands: Record<string, string>;
  example: string[];
}

const USES: readonly Use[] = [
  {
    title: 'Develop against a real cluster',
    commands: {
      open: 'open the window',
      'up, status, down': 'start the lab, show it, stop it',
      connect: 'the address for your program, and sample code',
      'streams, stream': 'list streams; add, edit or delete one',
      'consumers, consumer': 'list consumers; add, edit or read through one',
      'pub, sub, messages': 'publish, subscribe, read what a stream stores',
      'kv, obj': 'key-value buckets and object stores',
      why: 'why messages are missing, late or come twice',
      try: 'take your program through failures',
    },
    example: ['up --detach', 'stream add ORDERS --subjects "orders.>"', 'pub orders.new hello'],
  },
  {
    title: 'Design subjects and streams',
    commands: {
      'design lint': 'check a design',
      'design play': 'run it on the lab, and count what is lost',
      'design apply': 'create its streams and consumers',
    },
    example: ['design play my-design.yaml --for 30s --kill n2'],
  },
  {
    title: 'Learn and teach failover',
    commands: {
      load: 'publish at a constant rate, and measure each gap',
      'kill, start': 'kill a node, start it again',
      fault: 'cut or slow a link, damage a disk',
      events: 'what happened, and what caused it',
      lesson: 'lessons on the real cluster',
    },
    example: ['kill leader:ORDERS', 'events --limit 10'],
  },
];

const COLUMN = 22;

/**
 * Returns the text of `jetlab --help`, which lists the everyday commands. It fits 60 lines of 80 columns.
 *
 * @param hasCommand whether this build has a command. A build can lack the commands of optional features
 */
export function overview(description: string, hasCommand: (line: string) => boolean): string {
  const exists = (words: string): boolean => words === 'open' || hasCommand(words);
  const uses = USES.filter(({ example }) => example.every(exists)).flatMap(({ title, commands, example }) => [
    `${title}:`,
    ...Object.entries(commands).flatMap(([names, does]) => (exists(names) ? row(names, does) : [])),
    '',
    ...example.map((line) => `  $ jetlab ${line}`),
    '',
  ]);
  return [
    'Usage: jetlab [options] <command>',
    '',
    description,
    '',
    ...uses,
    'Options:',
    row('--json', 'print answers and errors as JSON'),
    row('--context <name>', 'work on other NATS servers instead of the lab'),
    row('--workspace <dir>', 'the folder of the lab'),
    row('-V, --version', 'show the version'),
    '',
    'More:',
    row('help <command>', 'the options of a command, and examples'),
    row('help --all', 'every command, exit codes, environment variables'),
    row('completion <shell>', 'Tab completion for bash, zsh, fish or PowerShell'),
    '',
  ].join('\n');
}

function row(term: string, does: string): string {
  return `  ${term.padEnd(COLUMN)}${does}`;
}
