import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { AppInfo, Settings } from '../model/settings.ts';
import { ShellCommand } from '../model/shell-command.ts';

export const settings = {
  'settings.value': topic({ past: 'live', params: z.null(), value: Settings }),
  'settings.update': command({ effect: 'local', input: Settings.partial(), output: Settings }),
  'app.info': command({ effect: 'local', input: z.null(), output: AppInfo }),
  'shell.command': command({ effect: 'local', input: z.null(), output: ShellCommand }),
  /** Makes `jetlab` a command of the user's shell, or takes that back. */
  'shell.setCommand': command({ effect: 'local', input: z.object({ isInstalled: z.boolean() }), output: ShellCommand }),
  /** One text for a bug report, without passwords, tokens and keys. */
  'app.diagnostics': command({ effect: 'read', input: z.null(), output: z.object({ text: z.string() }) }),
};
