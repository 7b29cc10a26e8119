import { streamSubjects, type Design, type PlannedSubject } from '../document.ts';
import { withFlows } from '../flow/with-flows.ts';
import type { HouseRules } from '../house/house-rules.ts';
import { Coverage } from '../match/coverage.ts';
import { PlannedIndex } from '../match/planned-index.ts';
import { placeholdersByName } from '../placeholder.ts';
import { tokenTreeOf } from '../tree/token-tree.ts';
import { checkAckForms } from './ack-rules.ts';
import { checkConfigs } from './config-rules.ts';
import { ConsumerLint } from './consumer-rules.ts';
import { checkEnvironments } from './environment-rules.ts';
import { checkMappings, checkRoles, PermissionLint } from './flow-rules.ts';
import { checkHandlers } from './handler-rules.ts';
import { HouseLint } from './house-lint.ts';
import { checkAgeUnits, checkKeep } from './keep-rules.ts';
import { checkLabLimits, type LintLimits } from './lab-limit-rules.ts';
import { limitsOf } from './limits.ts';
import { checkPlaceholders } from './placeholder-rules.ts';
import { checkUses, CoreReaderLint } from './reader-rules.ts';
import { checkRequests } from './request-rules.ts';
import { checkSchedules } from './schedule-rules.ts';
import { checkSamePatterns, checkSiblings } from './sibling-rules.ts';
import { checkDistinct } from './size-rules.ts';
import { checkStorage } from './storage-rules.ts';
import { checkStreams } from './stream-rules.ts';
import { checkSubjectPlan, type SubjectContext } from './subject-rules.ts';
import { toViolation, type RuleResult, type Violation } from './violation.ts';
import { checkWaitUnits } from './wait-rules.ts';

const NONE: readonly RuleResult[] = [];
/** Marks the violations of a rule that the design has turned off. */
const OFF = 'off';

/**
 * Checks a design while the user edits it. Edits keep unchanged lists and items as the same objects, so `lint` checks
 * only the differences:
 *
 * - A changed subject is checked again. After a rename, its sibling tokens and the consumers' filters are checked too.
 * - A changed stream is checked again, with its consumers and the subjects that it stores or stored.
 * - A changed consumer or role is checked again.
 * - If placeholders or limits change, every subject is checked again.
 */
export class LintSession {
  #design: Design | null = null;
  #coverage: Coverage | null = null;
  #planned = new PlannedIndex();
  /** A counter that increases whenever the names of the planned subjects change. */
  #revision = 0;
  #context: SubjectContext | null = null;
  #bySubject = new WeakMap<PlannedSubject, readonly RuleResult[]>();
  #distinctCounts = new Map<string, number | null>();
  #consumerLint = new ConsumerLint();
  #coreReaderLint = new CoreReaderLint();
  #permissionLint = new PermissionLint();
  #lint: Design['lint'];
  #violations = new WeakMap<RuleResult, Violation | typeof OFF>();
  #houseLint = new HouseLint();
  #house: HouseRules | null = null;
  #labLimits: LintLimits | null = null;
  /** The results by group of rules, in display order. */
  #reported = {
    streams: NONE,
    configs: NONE,
    labLimits: NONE,
    environments: NONE,
    placeholders: NONE,
    subjects: NONE,
    storage: NONE,
    schedules: NONE,
    consumers: NONE,
    coreReaders: NONE,
    uses: NONE,
    handlers: NONE,
    requests: NONE,
    roles: NONE,
    permissions: NONE,
    mappings: NONE,
    siblings: NONE,
    house: NONE,
    distinct: NONE,
  };

  /**
   * Returns the design's violations, sorted by severity (errors first) and then in the order of the design.
   *
   * @param house rules of the team, if it has any
   * @param labLimits the limits of the lab, if it has any
   */
  lint(written: Design, house: HouseRules | null = null, labLimits: LintLimits | null = null): Violation[] {
    const design = withFlows(written);
    const before = this.#design;
    const changed = (...fields: (keyof Design)[]): boolean =>
      before === null ||
      fields.some((field) => before[field] !== design[field] || (field === 'limits' && labLimits !== this.#labLimits));
    const reported = this.#reported;
    const isRenamed = changed('subjects') && this.#indexSubjects(before?.subjects ?? [], design.subjects);
    // Recompute which streams store each subject. If the design has mappings, do this after any change of a stream too,
    // because a mapping lets a stream store planned subjects that the stream's own subjects do not match.
    if (changed('placeholders', 'limits', 'mappings') || (changed('streams') && design.mappings.length > 0)) {
      this.#coverage = new Coverage(design);
      this.#bySubject = new WeakMap();
      this.#distinctCounts = new Map();
    } else if (before !== null && changed('streams')) this.#streamsChanged(before, design);
    if (changed('placeholders', 'limits', 'streams', 'mappings'))
      this.#context = contextOf(design, this.#streamsOf, labLimits);
    const context = this.#context as SubjectContext;
    if (isRenamed) {
      this.#revision += 1;
      reported.siblings = [...checkSiblings(tokenTreeOf(design.subjects)), ...checkSamePatterns(design)];
    }
    if (changed('subjects', 'streams', 'placeholders', 'limits', 'mappings')) {
      reported.subjects = this.#checkSubjects(design.subjects, context);
      const { coverage, placeholders, limits } = context;
      reported.storage = [
        ...checkStorage(design.subjects, design.streams, coverage, placeholders),
        ...checkKeep(design.subjects, context.streams, coverage),
        ...checkAgeUnits(design.streams),
      ];
      reported.distinct = checkDistinct(design.subjects, coverage, placeholders, limits.distinct, this.#distinctCounts);
    }
    if (changed('streams', 'consumers')) {
      reported.streams = checkStreams(design);
      reported.configs = [...checkConfigs(design), ...checkWaitUnits(design.consumers)];
    }
    if (changed('streams', 'consumers', 'subjects', 'limits')) reported.labLimits = checkLabLimits(design, labLimits);
    if (changed('streams', 'consumers', 'environments'))
      reported.environments = checkEnvironments(design, [...reported.streams, ...reported.configs]);
    if (isRenamed || changed('streams', 'consumers', 'mappings'))
      reported.consumers = this.#consumerLint.check(design, this.#planned, this.#revision);
    if (changed('subjects', 'streams', 'consumers', 'mappings', 'placeholders', 'services'))
      reported.coreReaders = this.#coreReaderLint.check(design);
    if (changed('subjects', 'streams', 'consumers')) reported.schedules = checkSchedules(design);
    if (changed('services', 'streams', 'consumers')) reported.uses = checkUses(design);
    if (changed('services', 'subjects', 'streams', 'consumers')) reported.handlers = checkHandlers(design);
    if (changed('subjects', 'streams', 'placeholders', 'mappings', 'accounts'))
      reported.requests = checkRequests(design, context.coverage);
    if (changed('roles')) reported.roles = [...checkRoles(design.roles), ...checkAckForms(design.roles)];
    if (changed('roles', 'subjects')) reported.permissions = this.#permissionLint.check(design);
    if (changed('placeholders')) reported.placeholders = checkPlaceholders(design.placeholders);
    if (changed('mappings')) reported.mappings = checkMappings(design);
    if (changed('subjects') || house !== this.#house) reported.house = this.#houseLint.check(design.subjects, house);
    this.#house = house;
    this.#labLimits = labLimits;
    this.#design = design;
    return this.#inOrder(design);
  }

  get #streamsOf(): Coverage {
    if (this.#coverage === null) throw new Error('nothing was linted yet');
    return this.#coverage;
  }

  #checkSubjects(subjects: readonly PlannedSubject[], context: SubjectContext): RuleResult[] {
    const all: RuleResult[] = [];
    for (const subject of subjects) {
      let reported = this.#bySubject.get(subject);
      if (reported === undefined) {
        reported = checkSubjectPlan(subject, context);
        this.#bySubject.set(subject, reported);
      }
      if (reported.length > 0) all.push(...reported);
    }
    return all;
  }

  /** Drops the cached violations of the subjects that a changed stream stores or stored, and keeps the rest. */
  #streamsChanged(before: Design, design: Design): void {
    const [old, next] = [new Set(before.streams), new Set(design.streams)];
    const touched = [
      ...before.streams.filter((stream) => !next.has(stream)),
      ...design.streams.filter((stream) => !old.has(stream)),
    ];
    const affected = new Set<string>();
    for (const pattern of touched.flatMap(streamSubjects)) {
      for (const subject of this.#planned.colliding(pattern)) affected.add(subject);
    }
    this.#streamsOf.update(design.streams, affected);
    for (const subject of design.subjects) if (affected.has(subject.subject)) this.#bySubject.delete(subject);
  }

  /**
   * Updates the index of planned subjects, and returns whether any subject's name changed. Skips the unchanged items at
   * the beginning and end of the list.
   */
  #indexSubjects(before: readonly PlannedSubject[], after: readonly PlannedSubject[]): boolean {
    let start = 0;
    while (start < before.length && start < after.length && before[start] === after[start]) start += 1;
    let end = 0;
    const max = Math.min(before.length, after.length) - start;
    while (end < max && before[before.length - 1 - end] === after[after.length - 1 - end]) end += 1;
    const [gone, come] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
    if (gone.length === come.length && gone.every(({ subject }, at) => subject === come[at]?.subject))
      return this.#design === null;
    for (const { subject } of gone) this.#planned.remove(subject);
    for (const { subject } of come) this.#planned.add(subject);
    return true;
  }

  /** Returns the violations in display order. Each violation object is reused until the design's severities change. */
  #inOrder(design: Design): Violation[] {
    if (design.lint !== this.#lint) {
      this.#lint = design.lint;
      this.#violations = new WeakMap();
    }
    const by: Record<Violation['severity'], Violation[]> = { error: [], warning: [], note: [] };
    for (const part of Object.values(this.#reported)) {
      for (const reported of part) {
        let violation = this.#violations.get(reported);
        if (violation === undefined) {
          violation = toViolation(reported, design) ?? OFF;
          this.#violations.set(reported, violation);
        }
        if (violation !== OFF) by[violation.severity].push(violation);
      }
    }
    return [...by.error, ...by.warning, ...by.note];
  }
}

/** Checks a design once, for the command line and for tests. */
export function lintDesign(
  design: Design,
  house: HouseRules | null = null,
  labLimits: LintLimits | null = null,
): Violation[] {
  return new LintSession().lint(design, house, labLimits);
}

function contextOf(design: Design, coverage: Coverage, labLimits: LintLimits | null): SubjectContext {
  return {
    coverage,
    placeholders: placeholdersByName(design.placeholders),
    streams: new Map(design.streams.map((stream) => [stream.name, stream])),
    limits: limitsOf(design, labLimits?.values.max_payload),
  };
}
