/** Names of headers and values that hold a secret. */
export const SECRET_NAME = /authori[sz]ation|token|secret|passw|pwd|\bpass\b|cookie|api[-_]?key|credential|signature/i;
