import { z } from 'zod';
import { LogSettings } from '#broker/observe/call/model/call-log.ts';
import { AlertLevel } from '#features/health/model/alert.ts';

/** What the first screen offers a newcomer: connect a program, draw a system, see a failover. */
export const FirstStep = z.enum(['connect', 'draw', 'failover']);
export type FirstStep = z.infer<typeof FirstStep>;

export const Settings = z.object({
  theme: z.enum(['system', 'light', 'dark']),
  projector: z.boolean(),
  /** The first client port. `null` means automatic: 4222, or else the next free block of ports. */
  portBase: z.number().int().min(1024).max(4_992).nullable(),
  /** Start the cluster when the app opens. */
  startWithApp: z.boolean(),
  /** What happens to the cluster when the last window of the desktop app closes. */
  lastWindow: z.enum(['ask', 'keep', 'stop']),
  /** Whether the timeline is open on the screens Cluster and Learn. */
  timelineOpen: z.boolean(),
  /** Whether the timeline is open on all other screens. */
  timelineOpenElsewhere: z.boolean(),
  /**
   * The presenter's notes. They are used unless the lab was restored from a saved state, which has notes of its own.
   */
  notes: z.string().max(20_000),
  /** Ask once a day whether there is a newer release. */
  looksForReleases: z.boolean(),
  /** The lowest severity of a finding that causes a notification while no window shows it. */
  alerts: AlertLevel,
  /** The first steps that the user has taken or hidden. The first screen no longer offers them. */
  firstStepsDone: z.array(FirstStep).max(FirstStep.options.length),
  /** The programming language in which sample programs are shown, by its display name, such as `TypeScript`. */
  sampleLanguage: z.string().max(40),
  /** Whether the lab records the calls of programs, and how much memory that may take. */
  callLog: z.boolean(),
  callLogMegabytes: LogSettings.shape.megabytes,
});
export type Settings = z.infer<typeof Settings>;

export const AppInfo = z.object({
  version: z.string(),
  host: z.enum(['desktop', 'web', 'cli']),
  /** The name of the project's folder; `null` if the workspace has no project. */
  project: z.string().nullable(),
  workspace: z.string(),
  database: z.string(),
  pid: z.number().int(),
  node: z.string(),
  /** The website that is checked for newer releases. `null` in builds that never check. */
  releases: z.string().nullable(),
});
export type AppInfo = z.infer<typeof AppInfo>;
