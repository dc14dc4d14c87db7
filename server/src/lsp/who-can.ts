/** The start of a question about who has access, such as "who can get secrets". */
export const WHO_CAN = /^\s*who\s+can(?:\s+|$)/i
