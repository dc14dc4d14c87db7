/** The last sentence about something that is only partly known. */
export const describeIncompleteness = ({ incomplete }: { incomplete: boolean }): string | undefined =>
  incomplete ? 'Part of this comes from a template or could not be read.' : undefined
