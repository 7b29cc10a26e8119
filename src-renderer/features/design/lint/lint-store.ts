import { create } from 'zustand';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import type { Design } from '#features/design/model/document.ts';
import type { Change } from '#features/design/model/edit/change.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { counted } from '#renderer/ui/figures.ts';
import { showAdvice } from '../advice/advice-branch.ts';
import { useDesign } from '../document/design-state.ts';
import type { LintReport, PlainViolation } from './plain-violation.ts';
import { stepsBetween } from './steps-between.ts';
import type { Answers, FromWorker, Question, ToWorker } from './worker-messages.ts';

interface LintState {
  /** `null` until the first report about the open design. */
  report: LintReport | null;
  /** Whether the linter is still checking the latest edit, so that `report` is out of date. */
  isBehind: boolean;
}

export const useLint = create<LintState>()(() => ({ report: null, isBehind: false }));

let worker: Worker | null = null;
let sent: { id: string; design: Design } | null = null;
let revision = 0;
let nextAsk = 1;
const asked = new Map<number, (change: Change | null) => void>();
const printing = new Map<number, (text: string | null) => void>();
const questions = new Map<number, (answer: Answers[keyof Answers] | null) => void>();
let rules: string | null = null;
let limits: LabLimits | null = null;

/** Keeps the linter running while a design is open. Returns a function that stops it. */
export function startLint(): () => void {
  worker = new Worker(new URL('./design-worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => receive(data));
  post({ do: 'rules', text: rules });
  post({ do: 'limits', limits });
  const send = () => {
    const { id, history, typed } = useDesign.getState();
    if (id === null || !history) return;
    if (sent?.id === id && sent.design === history.design) return;
    revision++;
    if (sent?.id === id) {
      post({ do: 'change', steps: stepsBetween(sent.design, history.design), revision });
      useLint.setState({ isBehind: true });
    } else {
      useLint.setState({ report: null, isBehind: true });
      const source = typed && !typed.isBroken ? { text: typed.text } : { design: history.design };
      post({ do: 'open', source, revision });
    }
    sent = { id, design: history.design };
  };
  // Send a newly opened design to the worker only after the next paint, so that a large one appears sooner.
  let frame = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const sendSoon = () => {
    cancelAnimationFrame(frame);
    clearTimeout(timer);
    frame = requestAnimationFrame(() => (timer = setTimeout(send)));
  };
  sendSoon();
  const stop = useDesign.subscribe(({ id }) => (sent?.id === id ? send() : sendSoon()));
  return () => {
    cancelAnimationFrame(frame);
    clearTimeout(timer);
    stop();
    worker?.terminate();
    worker = null;
    sent = null;
    asked.clear();
    for (const give of printing.values()) give(null);
    printing.clear();
    for (const give of questions.values()) give(null);
    questions.clear();
    useLint.setState({ report: null, isBehind: false });
  };
}

/** Applies a fix of a violation, by default the first. */
export async function applyFix(violation: PlainViolation, fix = 0): Promise<void> {
  const advice = violation.fixes[fix]?.advice;
  if (advice) return showAdvice('', advice);
  await doAsked((ask) => ({
    do: 'fix',
    ask,
    at: violation.at,
    fix,
    revision: useLint.getState().report?.revision ?? 0,
  }));
}

/** Applies all lint fixes that are marked as safe, which means that they need no review. */
export async function applySafeFixes(): Promise<void> {
  await doAsked((ask) => ({ do: 'fix-all', ask, revision: useLint.getState().report?.revision ?? 0 }));
}

/**
 * Serializes the design to YAML in the worker. Resolves with `null` if the worker now holds a different design, or no
 * design.
 */
export function printBeside(design: Design): Promise<string | null> {
  if (!worker || sent?.design !== design) return Promise.resolve(null);
  const ask = nextAsk++;
  return new Promise((resolve) => {
    printing.set(ask, resolve);
    post({ do: 'print', ask, revision });
  });
}

/** Makes the linter use these house rules, given as the text of their file; `null` for none. */
export function lintWithRules(text: string | null): void {
  if (text === rules) return;
  rules = text;
  post({ do: 'rules', text });
}

/** Makes the linter check against these limits of the lab; `null` for none. */
export function lintWithLimits(next: LabLimits | null): void {
  if (next === limits) return;
  limits = next;
  post({ do: 'limits', limits });
}

/** Sends the worker a query about the open design. Resolves with `null` if the worker now holds a different design. */
export function askAbout<Q extends Question>(design: Design, question: Q): Promise<Answers[Q['about']] | null> {
  if (!worker || sent?.design !== design) return Promise.resolve(null);
  const ask = nextAsk++;
  return new Promise((resolve) => {
    questions.set(ask, resolve as (answer: Answers[keyof Answers] | null) => void);
    post({ do: 'question', ask, question });
  });
}

async function doAsked(message: (ask: number) => ToWorker): Promise<void> {
  const ask = nextAsk++;
  const answer = new Promise<Change | null>((resolve) => asked.set(ask, resolve));
  post(message(ask));
  const change = await answer;
  if (!change || change.steps.length === 0) {
    announce('The design has changed. Check the violation again.');
    return;
  }
  useDesign.getState().change(change);
  announce(`Done: ${change.title}`);
}

function receive(message: FromWorker): void {
  if (message.is === 'fixed') {
    asked.get(message.ask)?.(message.change);
    asked.delete(message.ask);
    return;
  }
  if (message.is === 'printed') {
    printing.get(message.ask)?.(message.text);
    printing.delete(message.ask);
    return;
  }
  if (message.is === 'answered') {
    questions.get(message.ask)?.(message.answer);
    questions.delete(message.ask);
    return;
  }
  const before = useLint.getState().report;
  const report = before ? { ...message.report, violations: keptViolations(before, message.report) } : message.report;
  useLint.setState({ report, isBehind: report.revision !== revision });
  if (before && before.counts.error !== report.counts.error) {
    announce(report.counts.error === 0 ? 'Lint: all errors fixed' : `Lint: ${counted(report.counts.error, 'error')}`);
  }
}

/** Reuses the objects of unchanged violations, so that their rows do not render again. */
function keptViolations(before: LintReport, now: LintReport): readonly PlainViolation[] {
  return now.violations.map((violation, i) => {
    const old = before.violations[i];
    return old && JSON.stringify(old) === JSON.stringify(violation) ? old : violation;
  });
}

function post(message: ToWorker): void {
  worker?.postMessage(message);
}
