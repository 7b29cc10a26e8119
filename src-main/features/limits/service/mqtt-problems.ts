import { setLimits } from '#broker/cluster/limits/model/limit-text.ts';
import type { Limits } from '#broker/cluster/limits/model/limits.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { checkMqttLimits } from '../model/mqtt.ts';
import { listedStreams } from './held-streams.ts';

/** Returns a sentence for each limit that breaks MQTT. If the streams cannot be listed, assumes that there are none. */
export async function mqttProblems({ runOrNull: run, status }: LabService, limits: Limits): Promise<string[]> {
  if (setLimits(limits).length === 0) return [];
  const streams = run === null ? [] : await listedStreams(run.account).catch(() => []);
  return checkMqttLimits(limits, streams, status.sites[0]?.nodes.length ?? 1);
}
