/** Ends the validation of one payload, with the reason as its message. The schema stays usable. */
export class CannotCheck extends Error {}
