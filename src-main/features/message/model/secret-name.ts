/** Matches a name, such as that of a header, whose value is probably a secret. */
export const SECRET_NAME = /authori[sz]ation|token|secret|passw|pwd|\bpass\b|cookie|api[-_]?key|credential|signature/i;
