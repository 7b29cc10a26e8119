import type { VerdictWord } from '#broker/experiment/model/experiment-verdict.ts';
import type {
  ExperimentRun,
  GapStory,
  LiveResult,
  RunSummary,
  StepStatus,
} from '#broker/experiment/model/experiment.ts';
import { count } from '#renderer/ui/figures.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { length } from '#renderer/ui/times.ts';

export interface Reported {
  icon: IconName;
  tone: 'ok' | 'down' | 'late' | 'plain';
  text: string;
}

/**
 * Returns the icon, tone and text for a run's current phase, such as "Clearing faults". They are shown in the chip next
 * to the run's name.
 */
export function runState(run: Pick<ExperimentRun, 'at' | 'steps' | 'verdict' | 'expected' | 'failure'>): Reported {
  const step = run.steps.findIndex((step) => step.state === 'running');
  switch (run.at) {
    case 'preparing':
      return { icon: 'waiting-arc', tone: 'plain', text: 'Preparing the stream' };
    case 'running':
      return {
        icon: 'waiting-arc',
        tone: 'plain',
        text: step < 0 ? 'Running' : `Running, step ${step + 1} of ${run.steps.length}`,
      };
    case 'healing':
      return { icon: 'waiting-arc', tone: 'plain', text: 'Clearing faults' };
    case 'reading':
      return { icon: 'waiting-arc', tone: 'plain', text: 'Reading the stream back' };
    case 'ended':
      if (run.verdict) return describeVerdict(run.verdict.word, run.expected);
      return { icon: 'error', tone: 'down', text: run.failure ? 'Could not run' : 'Stopped early' };
  }
}

/**
 * Returns the icon, tone and text for a verdict.
 *
 * @param expected the verdict that the file expects; an expected Fail is shown as a success
 */
export function describeVerdict(word: VerdictWord, expected: VerdictWord | null = null): Reported {
  if (word === 'fail' && expected === 'fail') return { icon: 'check', tone: 'ok', text: 'Fail, as expected' };
  return {
    pass: { icon: 'check', tone: 'ok', text: 'Pass' } as const,
    fail: { icon: 'close', tone: 'down', text: 'Fail' } as const,
    invalid: { icon: 'warn', tone: 'late', text: 'Invalid' } as const,
    inconclusive: { icon: 'pending', tone: 'late', text: 'Inconclusive' } as const,
  }[word];
}

/** Returns the CSS class that colours text in this tone. */
export function textOf(tone: Reported['tone']): string {
  return tone === 'plain' ? 'text-3' : `text-${tone}`;
}

/** One of the five key figures above a run's charts. Its `value` is `–` while it is not known. */
export interface Figure {
  value: string;
  label: string;
  tone: Reported['tone'];
  icon: IconName | null;
}

/** The minimum length at which a period without acks is highlighted. The load generator uses the same threshold. */
const NOTABLE_GAP_MS = 250;

export function figuresOf(figures: ExperimentRun['figures']): Figure[] {
  const readBack = (value: number | null, label: string): Figure =>
    value === null
      ? { value: '–', label, tone: 'plain', icon: 'pending' }
      : { value: count(value), label, tone: value === 0 ? 'ok' : 'down', icon: value === 0 ? 'check' : 'down' };
  const isGap = figures.unavailableMs >= NOTABLE_GAP_MS;
  return [
    { value: count(figures.acked), label: 'acked', tone: 'plain', icon: null },
    readBack(figures.lost, 'lost'),
    readBack(figures.duplicated, 'duplicated'),
    {
      value: length(figures.unavailableMs),
      label: 'unavailable',
      tone: isGap ? 'down' : 'ok',
      icon: isGap ? 'down' : 'check',
    },
    { value: count(figures.retriedThenAcked), label: 'retried, then acked', tone: 'plain', icon: null },
  ];
}

/**
 * Returns a sentence about the outcomes that the five key figures leave out, such as refused publishes; empty if there
 * are none.
 */
export function otherOutcomes(figures: ExperimentRun['figures']): string {
  const parts = [
    figures.refused > 0 ? `${count(figures.refused)} refused` : '',
    figures.indeterminate > 0 ? `${count(figures.indeterminate)} without an answer${storedOf(figures)}` : '',
    figures.waiting > 0 ? `${count(figures.waiting)} waiting` : '',
  ].filter(Boolean);
  return [
    parts.length === 0 ? '' : `Of ${count(figures.attempted)} publishes: ${parts.join(', ')}.`,
    figures.lost === null ? 'Jetlab counts lost and duplicated messages when it has read the stream back.' : '',
  ]
    .filter(Boolean)
    .join(' ');
}

function storedOf({ indeterminate, indeterminateStored }: ExperimentRun['figures']): string {
  return indeterminateStored === null || indeterminate === 0 ? '' : ` (${count(indeterminateStored)} of them stored)`;
}

/**
 * Returns the icon, style and status word for a step of a run. A finished step that injected a fault has the style
 * `fault`.
 */
export function stepStyle(step: StepStatus): {
  icon: IconName;
  variant: 'done' | 'fault' | 'running' | 'failed' | 'todo';
  word: string;
} {
  if (step.state === 'running') return { icon: 'waiting-arc', variant: 'running', word: 'running' };
  if (step.state === 'failed') return { icon: 'error', variant: 'failed', word: 'failed' };
  if (step.state === 'skipped') return { icon: 'minus', variant: 'todo', word: 'skipped' };
  if (step.state === 'waiting') return { icon: 'pending', variant: 'todo', word: 'waiting' };
  if (['inject', 'misbehave', 'change'].includes(step.kind)) return { icon: 'bolt', variant: 'fault', word: 'done' };
  return { icon: 'check', variant: 'done', word: 'done' };
}

/** Returns the icon, colour and word for the state of an invariant. */
export function resultStyle(state: LiveResult['state']): Reported {
  return {
    holds: { icon: 'check', tone: 'ok', text: 'Pass' } as const,
    violated: { icon: 'close', tone: 'down', text: 'Failed' } as const,
    unknown: { icon: 'warn', tone: 'late', text: 'Not known' } as const,
    open: { icon: 'pending', tone: 'plain', text: 'Open' } as const,
    'not-asked': { icon: 'minus', tone: 'plain', text: 'Not checked' } as const,
  }[state];
}

/**
 * Sorts the results of the invariants for display, failed ones first. Invariants that the experiment file does not ask
 * for are returned in a separate list.
 */
export function sortResults(results: readonly LiveResult[]): {
  asked: LiveResult[];
  notAsked: LiveResult[];
  failed: number;
  open: number;
} {
  const asked = results.filter((result) => result.state !== 'not-asked');
  return {
    asked: [...asked.filter((item) => item.state === 'violated'), ...asked.filter((item) => item.state !== 'violated')],
    notAsked: results.filter((result) => result.state === 'not-asked'),
    failed: asked.filter((item) => item.state === 'violated').length,
    open: asked.filter((item) => item.state === 'open').length,
  };
}

/** One cause of the period without acks, with its share of the bar that shows that period. */
export interface GapPart {
  what: GapStory['parts'][number]['what'];
  title: string;
  length: string;
  /** The share of the bar, from 0 to 1. */
  share: number;
}

export function gapParts(why: GapStory): GapPart[] {
  const total = why.parts.reduce((sum, part) => sum + part.ms, 0);
  return why.parts
    .filter((part) => part.ms > 0)
    .map((part) => ({ what: part.what, title: part.title, length: length(part.ms), share: part.ms / total }));
}

/** Formats the setup of an earlier run in one line: its replicas, storage and faults. */
export function runDetail(run: RunSummary): string {
  const stored = `R${run.stream.replicas}${run.stream.storage === 'memory' ? ', memory' : ''}`;
  return [stored, ...run.faults].join(', ');
}

export function formatLost(figures: RunSummary['figures']): string {
  return figures.lost === null ? 'not read' : `${count(figures.lost)} lost`;
}

/** Returns the file name of a report, such as "run-4-kill-the-leader-under-load.html". */
export function reportName(run: Pick<ExperimentRun, 'number' | 'name'>, as: 'json' | 'html'): string {
  const words = run.name.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return `run-${run.number}-${words.replace(/^-|-$/g, '') || 'experiment'}.${as}`;
}
