import { nameOfAsset, type Asset } from '#features/diagnosis/model/asset.ts';
import type { Alert } from '#features/health/model/alert.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { HEALTH, assetPath } from '#renderer/state/paths.ts';
import { currentTarget, navigate, openTarget } from '#renderer/state/route.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';

interface AssetLinkProps {
  asset: Asset;
  /** The link's text: the asset's name as it is written in the surrounding sentence. */
  name?: string;
}

/** The name of a finding's asset, as a link to it. */
export function AssetLink({ asset, name: text = nameOfAsset(asset) }: AssetLinkProps) {
  const name = <SafeText text={text} />;
  if (asset.kind === 'cluster' || (asset.kind === 'connection' && currentTarget() !== null)) return name;
  return (
    <PathLink to={assetPath(asset)} onGo={() => choose(asset)}>
      {name}
    </PathLink>
  );
}

/**
 * Opens the node, stream or consumer that an alert is about. If there is no page for it, opens the list of all
 * findings. If the alert came from another target, the window switches to that target.
 */
export function openAsset({ site, about: asset }: Pick<Alert, 'site' | 'about'>): void {
  const hasPath = asset !== null && (site === null || (asset.kind !== 'node' && asset.kind !== 'connection'));
  const path = hasPath ? assetPath(asset) : HEALTH;
  if (currentTarget() !== site) return openTarget(site, path);
  if (asset !== null) choose(asset);
  navigate(path);
}

/**
 * If the asset is a node, selects it in the cluster view. Navigating is not enough, because a node has no URL path of
 * its own.
 */
function choose(asset: Asset): void {
  if (asset.kind === 'node') useClusterView.getState().openNode(asset.node, 'node');
}
