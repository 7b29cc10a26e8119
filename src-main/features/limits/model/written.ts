/** The sentence that the user sees after a change of the limits, for each way in which the lab can apply it. */
export const WRITTEN = {
  kept: 'The change applies from the next start of the lab.',
  reloaded: 'The running nodes have reloaded their limits.',
  restarted: 'The running nodes were restarted.',
};
