/** The text of a new lecture, which can be presented without changes. */
export const NEW_LECTURE = `# A lecture is a list of scenes. Each begins with the lab that it names, however you reach it.
jetlab: lecture
version: 1
id: my-lecture
title: My lecture
summary: What it is about, in one line
changes: { streams: [LAB_MINE], cluster: the leader of LAB_MINE is killed }

# What every scene begins with. A scene can have its own.
lab:
  - { do: stream.create, stream: LAB_MINE, subjects: [lab.mine], replicas: 3 }
load: { stream: LAB_MINE, subjects: [lab.mine], rate: 100 }

scenes:
  - id: kill
    title: The leader dies
    minutes: 5
    text: For the audience.
    question:
      ask: How many seconds does publishing stop?
      number: { unit: s, min: 0, max: 60, near: gap, within: 2 }
    act:
      do: [{ do: node.kill, node: value victim }]
      until:
        all:
          - { see: leader, group: LAB_MINE, differsFrom: victim }
          - { see: load.gap, atLeast: 250 }
          - { see: load.gapNow, atMost: 0 }
    measure:
      - { name: victim, label: Killed, see: leader, group: LAB_MINE, at: begin }
      - { name: gap, label: Without an ack, see: load.gap }
    answer: { text: 'It was {{gap}}.', values: [gap] }
    replay: { from: act }
    notes: For you alone.
`;

/** Returns the value of the `id:` line in a lecture's text, if there is one. */
export function idIn(text: string): string | undefined {
  return /^id: *['"]?([\w-]+)/m.exec(text)?.[1];
}

/**
 * Returns a lecture's text, ready to be saved as a copy. If its id is in `taken`, a number is appended to both the id
 * and the title.
 */
export function copyOf(text: string, taken: ReadonlySet<string>): string {
  const id = idIn(text) ?? 'my-lecture';
  if (!taken.has(id)) return text;
  let at = 2;
  while (taken.has(`${id}-${at}`)) at += 1;
  return text.replace(/^id: .*$/m, `id: ${id}-${at}`).replace(/^title: .*$/m, (line) => titleWith(line, at));
}

function titleWith(line: string, at: number): string {
  const quote = /(['"])\s*$/.exec(line)?.[1] ?? '';
  return `${line.trimEnd().slice(0, quote === '' ? undefined : -1)} (${at})${quote}`;
}
