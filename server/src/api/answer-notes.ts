/** The words for parts of answers that the command line and the client have in common. */

/** "Deployment: overlays/prod"; no line if the answer names none. */
export const deploymentLines = (deployments: readonly string[]): string[] =>
  deployments.length === 0 ? [] : [`Deployment${deployments.length > 1 ? 's' : ''}: ${deployments.join(', ')}`]

/** A sentence for each reason, because reasons contain commas: "Depends on whether overlays/prod is applied." */
export const dependsOnLines = (dependsOn: readonly string[]): string[] =>
  dependsOn.map(reason => `Depends on ${reason}.`)

/** Where a permission applies: "everywhere", "in shop". */
export const namespaceInWords = (namespace: string | null): string =>
  namespace === '' ? 'everywhere' : `in ${namespace ?? 'one namespace'}`
