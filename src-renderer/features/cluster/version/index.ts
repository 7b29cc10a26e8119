/** The controls that show and change which version of nats-server each node of the lab runs. */
export { BatchWarning } from './BatchWarning.tsx';
export { changeVersion, versionOffers } from './version-actions.tsx';
export { VersionField } from './VersionField.tsx';
