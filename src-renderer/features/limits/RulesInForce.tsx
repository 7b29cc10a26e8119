import { setLimits } from '#broker/cluster/limits/model/limit-text.ts';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';

/** Shows that the lab has limits or an auth callout, and leads to their settings. Shows nothing if it has neither. */
export function RulesInForce() {
  const limits = useTopic('limits.state', null);
  const access = useTopic('access.state', null);
  return (
    <>
      {limits?.summary && (
        <span title={limits.summary}>
          <Button size="sm" icon="info" onPress={() => navigate('/settings#limits')}>
            {counted(setLimits(limits.values).length, 'limit')}
          </Button>
        </span>
      )}
      {access?.callout && (
        <Button size="sm" icon="info" onPress={() => navigate('/connections/logins')}>
          Auth callout
        </Button>
      )}
    </>
  );
}
