import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { adviseDesign } from '#features/design/model/advice/advise.ts';
import type { Design } from '#features/design/model/document.ts';
import { applyChange, type Change } from '#features/design/model/edit/change.ts';
import { parseHouseRules, type HouseRules } from '#features/design/model/house/house-rules.ts';
import { isolationOf } from '#features/design/model/isolation/isolation.ts';
import { acrossTenants } from '#features/design/model/isolation/tenants.ts';
import { LintSession } from '#features/design/model/lint/lint-session.ts';
import { safeFixes } from '#features/design/model/lint/safe-fixes.ts';
import type { Violation } from '#features/design/model/lint/violation.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { reportOf } from './plain-violation.ts';
import type { Answers, FromWorker, Question, ToWorker } from './worker-messages.ts';

/*
 * The web worker that lints the open design. It keeps its own copy of the design and receives only the changes, so a
 * large design is sent only once. If several changes are waiting, it lints only the final version. It also serializes
 * large designs to YAML.
 */

let design: Design | null = null;
let revision = 0;
let session = new LintSession();
let violations: readonly Violation[] = [];
let rules: HouseRules | null = null;
let limits: LabLimits | null = null;
let isWaiting = false;

addEventListener('message', (event: MessageEvent<ToWorker>) => {
  const message = event.data;
  switch (message.do) {
    case 'open':
      design = 'text' in message.source ? parseDesign(message.source.text).design : message.source.design;
      revision = message.revision;
      session = new LintSession();
      return lintSoon();
    case 'change':
      if (design) design = applyChange(design, { title: '', steps: message.steps }).design;
      revision = message.revision;
      return lintSoon();
    case 'fix':
      return post({ is: 'fixed', ask: message.ask, change: fixOf(message.at, message.fix, message.revision) });
    case 'fix-all':
      return post({ is: 'fixed', ask: message.ask, change: allSafeFixes(message.revision) });
    case 'print':
      return post({
        is: 'printed',
        ask: message.ask,
        text: design && message.revision === revision ? printDesign(design) : null,
      });
    case 'rules':
      rules = message.text === null ? null : parseHouseRules(message.text).rules;
      return lintSoon();
    case 'limits':
      limits = message.limits;
      return lintSoon();
    case 'question':
      return post({ is: 'answered', ask: message.ask, answer: design && answerTo(design, message.question) });
  }
});

/** Schedules one lint run with a timer, so that any changes that are still queued for the worker are applied first. */
function lintSoon(): void {
  if (isWaiting) return;
  isWaiting = true;
  setTimeout(() => {
    isWaiting = false;
    if (!design) return;
    const startedAt = performance.now();
    violations = session.lint(design, rules, limits);
    post({ is: 'linted', report: reportOf(violations, revision, performance.now() - startedAt) });
  });
}

function answerTo(asked: Design, question: Question): Answers[keyof Answers] {
  if (question.about === 'streams') return adviseDesign(asked, question.branch, question.changes);
  const { tenant } = question;
  return { ...isolationOf(asked), tenants: tenant === null ? [] : acrossTenants(asked, tenant) };
}

function fixOf(at: number, fix: number, wanted: number): Change | null {
  return design && wanted === revision ? (violations[at]?.fixes[fix]?.change(design) ?? null) : null;
}

function allSafeFixes(wanted: number): Change | null {
  return design && wanted === revision ? safeFixes(design, violations) : null;
}

function post(message: FromWorker): void {
  postMessage(message);
}
