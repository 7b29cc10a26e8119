import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { RECEIVED_WITHIN_MS } from '../call/model/call.ts';
import { CallRecord } from '../call/record.ts';
import { ConsumerRows } from './consumer-rows.ts';
import type { Branch, Grown } from './grow.ts';
import type { Span } from './model/trace.ts';
import { isFailedSend } from './model/way.ts';
import { rowOf, rowOfCall, type Row } from './rows.ts';
import { isSend } from './snapshot.ts';
import { CLOCKS_DIFFER_MS, originOf, Stored } from './stored.ts';
import { Outside, type Ties } from './ties.ts';

/** A row, and the branch whose effects stand beneath it. */
interface Line {
  row: Row;
  branch?: Branch;
  /** Whether it stays out of the figures although its tie is known, as a replay does. */
  isAside?: boolean;
}

/** Of more failed attempts in a row, only the first is shown. */
const SHOWN_ATTEMPTS = 3;

/** Turns a tree of steps into spans, each before those that it caused, with the waits and what did not happen. */
export function layOut({ roots, path }: Grown, ties: Ties): { spans: Span[]; focus: number } {
  const layout = new Layout(ties, new Set(path));
  const spans: Span[] = [];
  // A guess begins a new part of the tree. The part with the span that was asked about is counted.
  const parts: number[] = [];
  const places = new Map<Branch, number>();
  const stack = layout
    .roots(roots)
    .map((line) => ({ ...line, parent: null as Span | null }))
    .reverse();
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    const { row, branch, isAside, parent } = next;
    const span = {
      id: spans.length,
      parent: parent?.id ?? null,
      depth: (parent?.depth ?? -1) + 1,
      ...row,
      isCounted: false,
    };
    spans.push(span);
    parts.push(isAside || row.tie?.certainty === 'guess' ? span.id : parent === null ? -1 : (parts[parent.id] ?? -1));
    if (branch === undefined) continue;
    places.set(branch, span.id);
    for (const line of layout.beneath(branch, span).reverse()) stack.push({ ...line, parent: span });
  }
  // A message that its publish has stored has no row of its own.
  const repeat = path.findIndex(isRepeat);
  const asked = repeat < 0 ? path : path.slice(0, Math.max(1, repeat));
  const focus = places.get(asked.findLast((branch) => places.has(branch)) as Branch) ?? 0;
  for (const span of spans) span.isCounted = parts[span.id] === parts[focus];
  return { spans, focus };
}

/** What the user has had delivered again is no part of the message's way, and of its figures. */
function isRepeat({ step }: Branch): boolean {
  return step instanceof CallRecord && step.rare?.isRepeat === true;
}

class Layout {
  readonly #ties: Ties;
  readonly #path: ReadonlySet<Branch>;

  constructor(ties: Ties, path: ReadonlySet<Branch>) {
    this.#ties = ties;
    this.#path = path;
  }

  /** The first causes, with a wait between the attempts of a publish. */
  roots(roots: readonly Branch[]): Line[] {
    const lines = this.#folded(roots.map((branch) => this.#lineOf(branch)));
    return lines.flatMap((line, at) => {
      const before = lines[at - 1]?.row;
      if (before === undefined || !isFailedSend(before) || before.subject !== line.row.subject) return line;
      const { stream, subject, tie, at: endedAt } = line.row;
      const from = before.endedAt ?? endedAt;
      const wait = rowOf({
        kind: 'wait',
        outcome: 'waited',
        name: 'waits to be sent again',
        at: from,
        endedAt,
        stream,
        subject,
        tie,
      });
      return from < endedAt ? [{ row: wait }, line] : line;
    });
  }

  beneath(branch: Branch, span: Span): Line[] {
    const { step, effects } = branch;
    if (step instanceof Stored) return [...this.#stored(branch, span), ...this.#cut(branch)];
    const lines = effects.flatMap((effect): Line[] => {
      if (effect.step instanceof Stored && step instanceof CallRecord && step.outcome === 'stored')
        return [...this.#stored(effect, span), ...this.#cut(effect)];
      // The row of the request shows its reply, unless a program got that as a message of its own.
      const isReply = effect.step instanceof CallRecord && effect.step.operation === 'reply';
      return isReply && effect.effects.length === 0 ? [] : [this.#lineOf(effect, span)];
    });
    const isUnheard = step instanceof CallRecord && step.outcome === 'sent' && effects.length === 0 && branch.cut === 0;
    return isUnheard ? this.#unheard(step, span) : [...this.#folded(lines), ...this.#cut(branch)];
  }

  /** Says what became of a publish that has arrived nowhere, where the call log does not. */
  #unheard(send: CallRecord, span: Span): Line[] {
    const { snapshot } = this.#ties;
    const dropped = snapshot
      .mapped(send.subject, send.client.account)
      .find(({ subject, share }) => subject === null && share > 0);
    if (send.operation !== 'publish' || snapshot.now - send.at < RECEIVED_WITHIN_MS) return [];
    // The call log decides this only for the user's programs.
    if (send.client.isOwn && (span.stream === null || dropped !== undefined))
      Object.assign(span, { outcome: 'not-received', level: 'warning', result: 'no program received it' });
    if (dropped === undefined) return [];
    const words = { name: 'may be dropped by a mapping', result: `it drops ${dropped.share} % of these messages` };
    return [{ row: rowOf({ ...words, kind: 'absence', outcome: 'unseen', level: 'unknown', at: send.at }) }];
  }

  #lineOf(branch: Branch, above?: Row): Line {
    const { step, tie } = branch;
    const { snapshot } = this.#ties;
    if (step instanceof Stored) return { branch, row: { ...this.#rowOfStored(step, above), tie } };
    if (step instanceof Outside) {
      const { subject } = step.receives[0] as CallRecord;
      const words = { name: 'sent on', target: subject, subject, result: 'its publish is not in the log' };
      return { branch, row: rowOf({ ...words, kind: 'send', outcome: 'unseen', level: 'unknown', at: step.at }) };
    }
    const row = { ...rowOfCall(step, snapshot), tie };
    const inputs = isSend(step) && tie !== null && above !== undefined ? this.#ties.inputsOf(step) : 0;
    // The call log knows one reply to a request, and several programs can give one.
    const reply = branch.effects.find(
      (effect) => effect.step instanceof CallRecord && effect.step.operation === 'reply',
    );
    if (reply !== undefined)
      Object.assign(row, { name: 'answers', outcome: 'replied', endedAt: reply.step.at, result: '' });
    if (inputs > 1) row.result += `, for ${formatCount(inputs)} inputs`;
    if (row.kind === 'input' && above !== undefined && above.subject !== row.subject && !step.isDelivery) {
      const how = originOf(snapshot.messageOf(step))?.how === 'republish' ? 'republished' : 'mapped';
      row.result = [`${how} to ${row.subject}`, row.result].filter(Boolean).join(', ');
    }
    return { branch, row };
  }

  #rowOfStored(stored: Stored, above: Row | undefined): Row {
    const { stream, sequence, at, message } = stored;
    const cause = this.#ties.causeOf(stored)?.step;
    const isMirrored = this.#ties.snapshot.streamNamed(stream, stored.account)?.origins[0]?.isMirrored === true;
    const copied = isMirrored
      ? 'mirrored to'
      : originOf(message, true)?.how === 'source'
        ? 'sourced into'
        : 'republished into';
    const row = {
      kind: 'stored',
      outcome: 'stored',
      target: `${stream} #${sequence}`,
      stream,
      sequence,
      subject: message?.subject ?? '',
    } as const;
    const name = cause instanceof Stored ? copied : 'stored as';
    if (cause !== undefined) return rowOf({ ...row, name, at: Math.max(at, above?.at ?? 0) });
    return rowOf({ ...row, name, at, level: 'unknown', result: 'its publish is not in the log' });
  }

  /** The deliveries of a stored message by consumer, then its copies, then what did not happen. */
  #stored({ step, effects, cut }: Branch, above: Row): Line[] {
    const stored = step as Stored;
    const rows = new ConsumerRows(stored, this.#ties.snapshot);
    const from = Math.max(stored.at, above.at);
    const consumerOf = ({ step: call }: Branch) =>
      call instanceof CallRecord && call.isDelivery ? call.consumer : null;
    const byConsumer = Map.groupBy(effects, consumerOf);
    const lines = [...byConsumer].flatMap(([consumer, all]): Line[] => {
      const own = all.filter((branch) => !isRepeat(branch)).map((branch) => this.#lineOf(branch, above));
      const repeats = all.filter(isRepeat).map((branch) => ({ ...this.#lineOf(branch, above), isAside: true }));
      if (consumer === null || own.length === 0) return [...own, ...repeats];
      if (consumer.config?.isOrdered) {
        // A reader that replays old messages says nothing about how long their way took.
        const isReplay = consumer.config.createdAt > stored.at + CLOCKS_DIFFER_MS;
        for (const { row } of isReplay ? own : []) row.result = `${row.result}, a replay`;
        return own.map((line) => ({ ...line, isAside: isReplay }));
      }
      const last = own.at(-1)?.row as Row;
      const after = cut === 0 ? rows.after(last) : [];
      return [
        ...own.flatMap((line, at) => [...rows.before(line.row, own[at - 1]?.row, from).map((row) => ({ row })), line]),
        ...after.map((row) => ({ row })),
        ...repeats,
      ];
    });
    if (cut !== 0) return lines;
    const copies = effects.flatMap((effect) => (effect.step instanceof Stored ? effect.step.stream : []));
    const unseen = this.#ties.copiersOf(stored).filter(({ facts }) => !copies.includes(facts.name));
    const notCopied = unseen.map(({ facts, isMirror }) =>
      rowOf({
        kind: 'absence',
        outcome: 'unseen',
        level: 'unknown',
        at: from,
        name: isMirror ? 'not yet mirrored to' : 'due to be sourced into',
        target: facts.name,
        stream: facts.name,
        result: isMirror ? '' : 'no program has read the copy',
      }),
    );
    const others = rows
      .others(from)
      .filter(({ outcome }) => outcome !== 'no-consumer' || lines.length + unseen.length === 0);
    return [...lines, ...[...notCopied, ...others].map((row) => ({ row }))];
  }

  /** Folds the attempts of a publish that failed in the same way, one after the other. */
  #folded(lines: Line[]): Line[] {
    const isPlain = ({ row, branch }: Line) =>
      isFailedSend(row) && branch?.effects.length === 0 && !this.#path.has(branch);
    const runs: Line[][] = [];
    for (const line of lines) {
      const [run, first] = [runs.at(-1), runs.at(-1)?.[0]];
      const isRepeated =
        first &&
        isPlain(first) &&
        isPlain(line) &&
        first.row.subject === line.row.subject &&
        first.row.result === line.row.result;
      if (isRepeated) run?.push(line);
      else runs.push([line]);
    }
    return runs.flatMap((run) => {
      const [{ row }] = run as [Line];
      if (run.length <= SHOWN_ATTEMPTS) return run;
      return {
        row: {
          ...row,
          endedAt: run.at(-1)?.row.endedAt ?? row.at,
          result: `${row.result}, ${formatCount(run.length)} attempts`,
        },
      };
    });
  }

  #cut({ step, cut }: Branch): Line[] {
    if (!cut) return [];
    const result = `${formatCountOf(cut, 'further span is', 'further spans are')} left out`;
    return [
      { row: rowOf({ kind: 'absence', outcome: 'cut', level: 'unknown', name: 'cut here', at: step.at, result }) },
    ];
  }
}
