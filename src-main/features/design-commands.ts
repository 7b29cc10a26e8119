import type { Complete } from '#cli/command-group.ts';

/** The modules of the subcommands of `jetlab design`, by the names that each defines, in the order of the help. */
export const DESIGN_COMMANDS: Record<string, () => Promise<Complete>> = {
  lint: async () => (await import('./design/cli/lint.ts')).addLintCommand,
  advise: async () => (await import('./design/cli/advise.ts')).addAdviseCommand,
  isolation: async () => (await import('./design/cli/isolation.ts')).addIsolationCommand,
  role: async () => (await import('./design/cli/role.ts')).addRoleCommand,
  partitions: async () => (await import('./design/cli/partition.ts')).addPartitionCommand,
  play: async () => (await import('./play/cli/play.ts')).addPlayCommand,
  'check-traffic': async () => (await import('./rollout/cli/check-traffic.ts')).addCheckTrafficCommand,
  review: async () => (await import('./design/cli/review.ts')).addReviewCommand,
  'diff apply': async () => (await import('./rollout/cli/apply.ts')).addApplyCommands,
  export: async () => (await import('./design/cli/export.ts')).addExportCommand,
  discover: async () => (await import('./rollout/cli/discover.ts')).addDiscoverCommand,
  rename: async () => (await import('./rollout/cli/rename.ts')).addRenameCommand,
  'history undo': async () => (await import('./rollout/cli/history.ts')).addDesignHistoryCommands,
  environments: async () => (await import('./rollout/cli/environments.ts')).addEnvironmentsCommand,
  import: async () => (await import('./import/cli/import.ts')).addImportCommand,
};
