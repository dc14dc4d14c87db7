/** The last sentence about something that is only partly known. */
export const partlyRead = ({ partial }: { partial: boolean }): string | undefined =>
  partial ? 'Part of this comes from a template or could not be read.' : undefined
