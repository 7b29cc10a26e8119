/** The controls for the load generator, which publishes test messages to a stream. */
export { LoadButton } from './LoadButton.tsx';
export { loadOffers, pauseLoad, resumeLoad, startLoad, stopLoad } from './load-actions.tsx';
