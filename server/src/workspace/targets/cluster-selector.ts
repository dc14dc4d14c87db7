/**
 * Compares the selectors of Argo CD's generator "clusters". A selector is a sorted list of terms, which also name its target:
 * "stage=live", "stage=live|test", "stage!=dev", and "stage=*" for a label with any value.
 */

export type ClusterSelector = readonly string[]

/** Every cluster that a selector can match has this label. */
const OF_EVERY_CLUSTER = 'argocd.argoproj.io/secret-type=cluster'

export const formatSelectorTerm = (key: string, operator: string, values: readonly string[]): string =>
  `${key}${['NotIn', 'DoesNotExist'].includes(operator) ? '!=' : '='}${values.toSorted().join('|') || '*'}`

function parseTerm(term: string) {
  const [, key = '', negation, list = ''] = /^(.*?)(!?)=(.*)$/s.exec(term) ?? []
  const values = list.split('|')
  const isListed = (value: string | undefined) => value !== undefined && (list === '*' || values.includes(value))
  return { key, values, accepts: (value: string | undefined) => isListed(value) === !negation }
}

/** For each label, lists whether the two selectors accept each value that can tell them apart. */
function compareLabels(a: ClusterSelector, b: ClusterSelector): { inA: boolean; inB: boolean }[][] {
  const [termsOfA, termsOfB] = [a.map(parseTerm), b.map(parseTerm)]
  const allTerms = [...termsOfA, ...termsOfB]
  // "*" also stands for a value that no term lists, and undefined for a missing label.
  const values = [...new Set(allTerms.flatMap(term => term.values)), '*', undefined]
  return Array.from(new Set(allTerms.map(({ key }) => key)), label =>
    values.map(value => {
      const isAccepted = (terms: typeof allTerms) => terms.every(({ key, accepts }) => key !== label || accepts(value))
      return { inA: isAccepted(termsOfA), inB: isAccepted(termsOfB) }
    }),
  )
}

/** Whether one cluster can match both selectors. */
export const canSelectorsOverlap = (a: ClusterSelector = [], b: ClusterSelector = []): boolean =>
  compareLabels(a, b).every(values => values.some(({ inA, inB }) => inA && inB))

/** Whether each cluster of `selector` also matches `wider`. An empty selector also has the cluster of Argo CD itself. */
export const isNarrowerOrEqual = (selector: ClusterSelector, wider: ClusterSelector): boolean =>
  compareLabels(selector.length > 0 ? [...selector, OF_EVERY_CLUSTER] : [], wider).every(values =>
    values.every(({ inA, inB }) => !inA || inB),
  )
