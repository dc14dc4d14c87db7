/** Returns the closing sentence of a hover about an incomplete part of a policy. */
export const describeIncompleteness = ({ incomplete }: { incomplete: boolean }): string | undefined =>
  incomplete ? 'Part of this comes from a template or could not be read.' : undefined
