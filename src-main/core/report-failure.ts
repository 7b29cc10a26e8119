import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';

/** Returns the function that logs and shows an error which nothing has handled. It gets those of the broker host too. */
export function failureReporter(log: AppLog, lab: LabService): (error: Error) => void {
  const report = (error: Error): void => {
    log.write('error', 'an error was not handled', { stack: error.stack });
    const { message, help } = toErrorData(error, 'A task');
    lab.status.notices.post('failure', `${message.replace(/\.?$/, '.')} The lab keeps running. ${help}`);
    lab.status.publish();
  };
  lab.onRun(() => void lab.run.host.onFailure(report));
  return report;
}
